// SPDX-License-Identifier: Apache-2.0
/// Runs a transaction's function on one member, and turns what it has read and written into a
/// commit. Start at [io.pawl.core.internal.replica.transaction.Run].
@NullMarked
package io.pawl.core.internal.replica.transaction;

import org.jspecify.annotations.NullMarked;
