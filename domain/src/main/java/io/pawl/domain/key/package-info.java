// SPDX-License-Identifier: Apache-2.0

/**
 * A cluster's data encryption keys, in wrapped form. Start at {@link io.pawl.domain.key.KeyRing}.
 */
@NullMarked
package io.pawl.domain.key;

import org.jspecify.annotations.NullMarked;
