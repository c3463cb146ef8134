// SPDX-License-Identifier: Apache-2.0

/**
 * Versioned values and the changes that can be made to them. Start at {@link
 * io.pawl.secrets.features.kv.state.ValueChange}.
 */
@NullMarked
package io.pawl.secrets.features.kv.state;

import org.jspecify.annotations.NullMarked;
