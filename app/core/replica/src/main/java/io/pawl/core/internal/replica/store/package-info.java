// SPDX-License-Identifier: Apache-2.0
/// A member's store, which keeps the rows in encrypted pages on any storage engine. Start at
/// [io.pawl.core.internal.replica.store.PageStore], and then read how
/// [io.pawl.core.internal.replica.store.LocalStore] replaces one.
@NullMarked
package io.pawl.core.internal.replica.store;

import org.jspecify.annotations.NullMarked;
