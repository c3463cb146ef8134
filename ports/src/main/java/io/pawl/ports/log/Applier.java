// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.log.AppliedEntry;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.store.WriterRegistryStore;
import java.nio.file.Path;
import java.util.List;

/**
 * Applies committed log entries to this member's copy of the replicated state. The {@link
 * ReplicatedLog} decides the order of proposals; the applier runs them through the domain's state
 * machine and commits their effects to the {@link WriterRegistryStore}.
 *
 * <p>Implementations must be <em>deterministic</em>. Every member applies the same entries in the
 * same order and must arrive at the same state and the same results, so a result may depend only on
 * the entry and the current state: never on a clock, on randomness or on local configuration.
 *
 * <p>A refused proposal, such as a registration that would roll back an epoch, is a {@link Result}
 * like any other, and every member refuses it alike. An exception from {@link #apply} means that
 * this member cannot continue, for example because its disk has failed. Skipping the entry would
 * make its state diverge, so the member halts and retries the entry after a restart.
 *
 * <p>The log calls {@link #apply} and {@link #readSnapshot} from one thread at a time. {@link
 * #writeSnapshot} may run concurrently with {@code apply}, but not with {@code readSnapshot}.
 * {@link #applied} and {@link #clusterVersion} may be called from any thread.
 */
public interface Applier {
  /** Returns the catalog of the state machine, with which the log decodes entries. */
  Catalog catalog();

  /** Returns the last applied entry, or {@link AppliedEntry#NONE}. */
  AppliedEntry lastApplied();

  /** Returns the position of the last applied entry, or term 0 and index 0 if there is none. */
  default LogPosition applied() {
    return lastApplied().position();
  }

  /** Returns the cluster version as of the last applied entry. Does not block. */
  ClusterVersion clusterVersion();

  /**
   * Applies the proposals of one entry in order, so that each sees the effects of those before it.
   * Their changes and the entry's position are committed atomically.
   *
   * <p>This method is idempotent, because the log may replay entries after a restart: an entry at
   * or before {@link #applied} changes nothing.
   *
   * @param position the position of the entry. Indexes need not be consecutive, because Raft's own
   *     entries are not passed to the applier
   * @param lineage stored with the position, for {@link #lastApplied} to return
   * @return one result per proposal, in the same order, or an empty list if the entry had already
   *     been applied
   */
  List<Result> apply(LogPosition position, long lineage, List<Proposal> proposals);

  /** Applies an entry that has no lineage. */
  default List<Result> apply(LogPosition position, List<Proposal> proposals) {
    return apply(position, 0, proposals);
  }

  /**
   * Writes a consistent, encrypted snapshot of the entire state to a new file, without blocking
   * {@link #apply}. Both the file and the store are durable when this method returns.
   *
   * @return the position of the last entry in the snapshot. The log may be purged up to it
   */
  LogPosition writeSnapshot(Path file);

  /**
   * Verifies a snapshot and replaces the entire state with its contents. If a crash leaves the
   * snapshot partly installed, {@link #applied} reports an empty state, and the snapshot must be
   * read again.
   *
   * @throws io.pawl.domain.fault.Fault {@code SNAPSHOT_MALFORMED} if the file is not authentic,
   *     {@code SNAPSHOT_VERSION_UNKNOWN} if its format is unsupported, {@code KEK_MISMATCH} if its
   *     key cannot be unwrapped, {@code RELEASE_TOO_OLD}, or {@code SNAPSHOT_FOREIGN} if it belongs
   *     to another cluster. The state is unchanged in these cases
   */
  void readSnapshot(Path file);

  /**
   * Verifies a snapshot as {@link #readSnapshot} does, but leaves the state unchanged.
   *
   * @return the last entry in the snapshot
   */
  AppliedEntry verifySnapshot(Path file);
}
