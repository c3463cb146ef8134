// SPDX-License-Identifier: Apache-2.0

/**
 * A cluster's data encryption keys, in wrapped form, and the commands that change them. Start at
 * {@link io.pawl.domain.key.KeyRing}, and then read {@link io.pawl.domain.key.KeyChange}.
 */
@Internal
@NullMarked
package io.pawl.domain.key;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
