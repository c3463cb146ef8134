// SPDX-License-Identifier: Apache-2.0
/**
 * A member's store, which encrypts and caches the rows of any storage engine. Start at {@link
 * io.pawl.core.internal.replica.store.LocalStore}.
 */
@NullMarked
package io.pawl.core.internal.replica.store;

import org.jspecify.annotations.NullMarked;
