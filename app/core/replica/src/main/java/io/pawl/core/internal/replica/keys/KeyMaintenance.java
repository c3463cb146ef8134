// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import io.pawl.core.internal.replica.cluster.Consensus;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.State;
import io.pawl.domain.rotation.KeyTable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the keys in a member's memory in step with the replicated key ring. Thread-safe.
///
/// Applying an entry changes only the ring, whose keys are wrapped. Unwrapping one may wait for the
/// KEK, so this background task does that ahead of the key's first use. It also zeroes retired
/// keys.
public final class KeyMaintenance {
  /// How often to call [#run].
  public static final Duration INTERVAL = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(KeyMaintenance.class);

  private final State stored;
  private final CachedRing storedRing;
  private final UnwrappedKeys keys;
  private final RaftCipher raftCipher;
  private final WriterSessions sessions;
  private final Consensus consensus;
  private final SingleFlight<Void> running = new SingleFlight<>();
  private volatile boolean isFailing;

  public KeyMaintenance(
      State stored,
      UnwrappedKeys keys,
      RaftCipher raftCipher,
      WriterSessions sessions,
      Consensus consensus) {
    this.stored = stored;
    this.storedRing = new CachedRing(stored);
    this.keys = keys;
    this.raftCipher = raftCipher;
    this.sessions = sessions;
    this.consensus = consensus;
  }

  /// Proposes the initial keys if this member leads a new cluster, and from then on
  /// [adopts][#adopt] the latest ones. Does nothing while an earlier call is still in progress.
  public void run() {
    running.run(() ->
        completedFuture(null)
            .thenCompose(_ -> nextStep().thenAccept(_ -> {}))
            .whenComplete((_, failure) -> logUnlessRoutine(failure)));
  }

  private CompletableFuture<?> nextStep() {
    Optional<KeyRing> ring = storedRing.get();
    if (ring.isEmpty() && consensus.isLeader()) {
      return raftCipher.bootstrap().map(consensus::proposeOwn).orElse(completedFuture(null));
    }
    ring.ifPresent(this::adopt);
    return completedFuture(null);
  }

  /// Logs only the first of consecutive failures.
  ///
  /// @param failure null after a success
  private void logUnlessRoutine(@Nullable Throwable failure) {
    boolean isRoutine =
        failure == null
            || (Throwables.getRootCause(failure) instanceof Fault fault
                && fault.sentinel().isAnyOf(LogError.NO_LEADER, ClusterError.NODE_NOT_READY));
    if (!isRoutine && !isFailing) {
      LOG.warn("Cannot start using the cluster's latest keys. The node will retry.", failure);
    }
    isFailing = !isRoutine;
  }

  /// Unwraps the keys that were added, and destroys those that were retired. May block on the KEK.
  private void adopt(KeyRing ring) {
    keys.refresh(ring);
    destroyRetiredKeys(ring);
    // The refresh stops at the first key that fails. Writes need only the active raft key, so try
    // that one in any case.
    keys.load(ring.active(Purpose.RAFT));
  }

  /// Zeroes the retired keys. Other keys that are missing from the ring are kept, because they may
  /// belong to entries that have yet to be applied.
  private void destroyRetiredKeys(KeyRing ring) {
    for (DekId id : keys.keystore().ids()) {
      if (ring.find(id).isEmpty() && KeyTable.isRetired(stored, id)) {
        keys.keystore().remove(id);
        sessions.forget(id);
      }
    }
  }
}
