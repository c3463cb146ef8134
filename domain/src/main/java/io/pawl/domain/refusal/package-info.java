// SPDX-License-Identifier: Apache-2.0

/**
 * The codes with which the state machine records that it has refused a command. Start at {@link
 * io.pawl.domain.refusal.RefusalCode}.
 */
@Internal
@NullMarked
package io.pawl.domain.refusal;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
