// SPDX-License-Identifier: Apache-2.0

/**
 * Versioned values and the changes that can be made to them. Start at {@link
 * io.pawl.domain.value.ValueChange}.
 */
@NullMarked
package io.pawl.domain.value;

import org.jspecify.annotations.NullMarked;
