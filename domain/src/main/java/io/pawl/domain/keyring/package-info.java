// SPDX-License-Identifier: Apache-2.0
/**
 * The commands that change a cluster's key ring, and the table that stores it. Start at {@link
 * io.pawl.domain.keyring.KeyChange}.
 */
@Internal
@NullMarked
package io.pawl.domain.keyring;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
