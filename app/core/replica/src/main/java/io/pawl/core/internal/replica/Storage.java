// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.core.internal.replica.transaction.LocalTransactions;
import io.pawl.domain.machine.State;

/**
 * The part of a replica that holds the replicated state.
 *
 * @param storedState like {@link Replica#state}, but while a snapshot is being installed, reads
 *     succeed and may miss rows
 */
public record Storage(State storedState, StoreApplier applier, LocalTransactions transactions) {}
