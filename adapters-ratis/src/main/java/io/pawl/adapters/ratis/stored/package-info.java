// SPDX-License-Identifier: Apache-2.0
/**
 * Reads a member's log from disk and authenticates it. Start with {@link
 * io.pawl.adapters.ratis.stored.StoredLog}.
 */
@NullMarked
package io.pawl.adapters.ratis.stored;

import org.jspecify.annotations.NullMarked;
