// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.keys;

import io.pawl.domain.Command;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import io.pawl.ports.Entropy;
import io.pawl.ports.ReplicatedLog;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The encryption sessions of this process, one per key. Thread-safe.
 *
 * <p>Each session has an epoch that no other process has used, so nonces never repeat, even if this
 * machine is cloned or restored from a backup. The process persists no epoch itself: it reads the
 * last one from the writer registry and registers the next. Sessions open on first use, so starting
 * a process does not consume an epoch.
 */
public final class WriterSessions {
  /** How many times to retry after losing a registration race to another process. */
  private static final int MAX_RACES = 5;

  /** Refusals after which a retry with a later epoch or a fallback name can succeed. */
  private static final Set<Sentinel> LOST_RACES =
      Set.of(Sentinel.SLOT_TAKEN, Sentinel.EPOCH_ROLLBACK, Sentinel.WRITER_CLONED);

  private final NodeName writer;
  private final Keystore keys;
  private final ReplicatedLog log;
  private final OrderedBytes state;
  private final Receipts receipts;
  private final Entropy entropy;
  private final Map<DekId, CompletableFuture<Sealer>> sealers = new ConcurrentHashMap<>();

  /**
   * @param writer the writer name of this process, which other processes may share
   * @param keys the unwrapped keys. A key must be loaded before its session is opened
   */
  public WriterSessions(
      NodeName writer, Keystore keys, ReplicatedLog log, OrderedBytes state, Entropy entropy) {
    this.entropy = entropy;
    this.writer = writer;
    this.keys = keys;
    this.log = log;
    this.state = state;
    this.receipts = new Receipts(keys.cluster());
  }

  /**
   * Returns the sealer for a key, opening a session if necessary. The future fails with a {@link
   * Fault} if the registry does not confirm the epoch, in which case the next call tries again.
   */
  public CompletableFuture<Sealer> sealer(DekId key) {
    CompletableFuture<Sealer> existing = sealers.get(key);
    return existing != null && !existing.isCompletedExceptionally()
        ? existing
        : sealers.compute(
            key,
            (id, last) ->
                last == null || last.isCompletedExceptionally()
                    ? open(key, receipts, 0, 0)
                        .thenApply(nonces -> new Sealer(keys, nonces, entropy))
                    : last);
  }

  /**
   * Registers a new epoch under a key that may not last as long as this process, and keeps no
   * record of it. The future fails as that of {@link #sealer} does.
   */
  public CompletableFuture<NonceSequence> registerEpoch(DekId key) {
    return open(key, new Receipts(keys.cluster()), 0, 0);
  }

  /** Drops the session of a retired key, with the last key that it derived. */
  public void forget(DekId key) {
    var unused = sealers.remove(key);
  }

  /**
   * Opens a session by registering the next epoch.
   *
   * @param collisions how many of this writer's names have collided with another writer's slot
   */
  private CompletableFuture<NonceSequence> open(
      DekId key, Receipts redeemer, int collisions, int races) {
    NodeId node = NodeId.of(writer.afterCollisions(collisions));
    return log.readBarrier()
        .thenCompose(
            isCurrent -> {
              if (!isCurrent) {
                throw unavailable();
              }
              State current = new State(state);
              Optional<WriterRow> row = current.writers().get(new WriterKey(key, node.slot()));
              if (row.isPresent() && !row.get().owner().equals(node)) {
                if (collisions + 1 == NodeName.MAX_NAMES) {
                  throw new Fault(
                      Sentinel.SLOT_TAKEN,
                      "The slots of %s and all its fallback names are taken."
                          .formatted(writer.value()));
                }
                return open(key, redeemer, collisions + 1, races);
              }
              // Generate the incarnation as late as possible: a clone made before this point gets
              // its own.
              Registration next =
                  new Registration(key, node, nextEpoch(row), entropy.incarnation());
              RequestId id = entropy.requestId(current.revision());
              return log.propose(new Proposal(id, new Command.Register(next)))
                  .thenCompose(result -> onRegistered(next, result, redeemer, collisions, races));
            });
  }

  private static LocalEpoch nextEpoch(Optional<WriterRow> row) {
    int last = row.map(existing -> existing.lastEpoch().value()).orElse(-1);
    if (last == LocalEpoch.MAX) {
      throw new Fault(
          Sentinel.EPOCH_EXHAUSTED,
          "No epoch is left under this key: %s.".formatted(row.orElseThrow()));
    }
    return new LocalEpoch(last + 1);
  }

  private CompletableFuture<NonceSequence> onRegistered(
      Registration registration, Result result, Receipts redeemer, int collisions, int races) {
    if (result instanceof Result.Refused refused
        && LOST_RACES.contains(refused.sentinel())
        && races < MAX_RACES) {
      return open(registration.dek(), redeemer, collisions, races + 1);
    }
    // The write that waits for this epoch has not been proposed, so its own outcome is certain. Its
    // retry rereads the row, and moves on to a later epoch if this one was registered after all.
    if (result instanceof Result.Unknown) {
      throw unavailable();
    }
    long revision = result.orThrow().revision();
    return CompletableFuture.completedFuture(redeemer.redeem(registration, revision));
  }

  private static Fault unavailable() {
    return new Fault(Sentinel.NO_LEADER, "This member could not register an epoch.");
  }
}
