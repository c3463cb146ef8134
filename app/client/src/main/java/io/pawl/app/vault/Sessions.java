// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import io.pawl.ports.Entropy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sessions in which this process seals, one for each key.
 *
 * <p>Each session has an epoch that no other process has used, so no nonce is used twice, even if
 * this machine was cloned or restored: the process reads the last epoch from the registry, and
 * registers the next one. It remembers none itself. It uses up an epoch when it first seals, and
 * not when it starts. Thread-safe.
 */
public final class Sessions {
  /** How often other processes may take the epoch first. */
  private static final int RACES_MAX = 5;

  /** Refusals after which another epoch or another name can succeed. */
  private static final Set<Sentinel> LOST_RACES =
      Set.of(Sentinel.SLOT_TAKEN, Sentinel.EPOCH_ROLLBACK, Sentinel.WRITER_CLONED);

  private final NodeName writer;
  private final Keystore keys;
  private final Registry registry;
  private final Receipts receipts;
  private final Entropy random;
  private final Map<DekId, CompletableFuture<Sealer>> sealers = new ConcurrentHashMap<>();

  /**
   * @param writer the name of this process. Others may have the same one
   * @param keys the unwrapped keys. A session needs its key there
   */
  public Sessions(NodeName writer, Keystore keys, Registry registry, Entropy random) {
    this.random = random;
    this.writer = writer;
    this.keys = keys;
    this.registry = registry;
    this.receipts = new Receipts(keys.cluster());
  }

  /**
   * The session under a key. Opens it if there is none. Fails with a {@link Fault} if the registry
   * does not confirm it; the next call tries again.
   */
  public CompletableFuture<Sealer> sealer(DekId key) {
    CompletableFuture<Sealer> known = sealers.get(key);
    return known != null && !known.isCompletedExceptionally()
        ? known
        : sealers.compute(
            key,
            (any, last) ->
                last == null || last.isCompletedExceptionally() ? open(key, 0, 0) : last);
  }

  /**
   * Registers the epoch after the last one.
   *
   * @param taken how many of this writer's names have slots that belong to other writers
   */
  private CompletableFuture<Sealer> open(DekId key, int taken, int races) {
    NodeId node = NodeId.of(writer.nameAfter(taken));
    return registry
        .row(new WriterKey(key, node.slot()))
        .thenCompose(
            row -> {
              if (row.isPresent() && !row.get().owner().equals(node)) {
                if (taken + 1 == NodeName.NAMES_MAX) {
                  throw new Fault(
                      Sentinel.SLOT_TAKEN, "All names of %s.".formatted(writer.value()));
                }
                return open(key, taken + 1, races);
              }
              // Draw the incarnation last: a copy of this process that was made before has another.
              Registration next = new Registration(key, node, nextEpoch(row), random.incarnation());
              return registry
                  .register(next)
                  .thenCompose(result -> opened(next, result, taken, races));
            });
  }

  private static LocalEpoch nextEpoch(Optional<WriterRow> row) {
    int last = row.map(known -> known.lastSeen().value()).orElse(-1);
    if (last == LocalEpoch.MAX) {
      throw new Fault(Sentinel.EPOCH_EXHAUSTED, "Held: %s.".formatted(row.orElseThrow()));
    }
    return new LocalEpoch(last + 1);
  }

  private CompletableFuture<Sealer> opened(
      Registration registration, Result result, int taken, int races) {
    if (result instanceof Result.Refused refused
        && LOST_RACES.contains(refused.sentinel())
        && races < RACES_MAX) {
      return open(registration.dek(), taken, races + 1);
    }
    // An unknown result confirms nothing. The next attempt reads the row again, and takes a later
    // epoch if this one is used.
    long revision = result.orThrow().revision();
    return CompletableFuture.completedFuture(
        new Sealer(keys, receipts.redeem(registration, revision), random));
  }
}
