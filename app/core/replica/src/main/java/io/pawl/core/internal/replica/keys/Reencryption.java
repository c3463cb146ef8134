// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the envelopes of all slices from old storage keys to the active one. The table scan starts
 * only if the counts per key show that there is something to do.
 */
public final class Reencryption implements Job {
  private static final Logger LOG = LoggerFactory.getLogger(Reencryption.class);

  private final StorageCipher cipher;

  /** How many ciphertexts under each key the last complete pass could not decrypt. */
  private volatile Map<DekId, Long> unreadable = Map.of();

  public Reencryption(StorageCipher cipher) {
    this.cipher = cipher;
  }

  @Override
  public Stream<Step> plan(State state, long now) {
    Map<DekId, Long> backlog = new HashMap<>();
    for (RingKey key : KeyTable.ring(state).map(KeyRing::keys).orElse(List.of())) {
      backlog.put(key.id(), KeyTable.ciphertextsUnder(state, key.id()));
    }
    KeyTable.activeStorageKey(state).ifPresent(backlog::remove);
    backlog.values().removeIf(count -> count == 0);
    return backlog.isEmpty() || backlog.equals(unreadable)
        ? Stream.empty()
        : new Pass(state, now).steps();
  }

  /** One scan of the slices' tables. A concurrent write may leave work for the next pass. */
  private final class Pass {
    private final State state;
    private final long now;
    private final Map<DekId, Long> skipped = new HashMap<>();
    private long reencrypted;

    Pass(State state, long now) {
      this.state = state;
      this.now = now;
    }

    /** Concatenates, because the iterator of a {@code flatMap} would read a whole table at once. */
    Stream<Step> steps() {
      Stream<Step> steps = Stream.empty();
      for (EnvelopeOwner slice : state.slices().implementing(EnvelopeOwner.class)) {
        steps = Stream.concat(steps, slice.outdated(state, this::isOld, now).map(this::step));
      }
      return Stream.concat(steps, Stream.of(propose -> finish()));
    }

    private boolean isOld(DekId key) {
      return !KeyTable.activeStorageKey(state).equals(Optional.of(key));
    }

    private Step step(EnvelopeOwner.Batch batch) {
      return propose ->
          cipher
              .loadAll(Threads.DIRECT)
              .thenCompose(loaded -> cipher.sealer(Threads.DIRECT))
              .thenApply(sealer -> reseal(batch, sealer))
              .thenCompose(
                  command ->
                      command.isEmpty()
                          ? completedFuture(null)
                          : propose.apply(command.get()).thenAccept(Result::orThrow));
    }

    /**
     * Opens all envelopes before it seals any, because alternating between two storage keys would
     * repeat the AES key expansion for each envelope.
     */
    private Optional<Command> reseal(EnvelopeOwner.Batch batch, Sealer sealer) {
      Map<BoundEnvelope, byte[]> plaintexts = new HashMap<>();
      try {
        for (BoundEnvelope old : batch.envelopes()) {
          open(old).ifPresent(plaintext -> plaintexts.put(old, plaintext));
        }
        return batch.replace(
            old ->
                Optional.ofNullable(plaintexts.get(old))
                    .map(plaintext -> Bytes.wrap(sealer.seal(plaintext, old.context().toArray()))));
      } finally {
        plaintexts.values().forEach(plaintext -> Arrays.fill(plaintext, (byte) 0));
      }
    }

    /** Returns empty if the envelope is damaged. */
    private Optional<byte[]> open(BoundEnvelope old) {
      try {
        byte[] plaintext = cipher.open(old);
        reencrypted++;
        return Optional.of(plaintext);
      } catch (Fault fault) {
        if (fault.sentinel() != CoreError.INTEGRITY) {
          throw fault;
        }
        skipped.merge(Envelope.keyOf(old), 1L, Long::sum);
        LOG.warn(
            "A version of {} is damaged. Destroy it to free its key. {}",
            old.owner(),
            fault.detail());
        return Optional.empty();
      }
    }

    private CompletableFuture<?> finish() {
      unreadable = skipped;
      LOG.info("Re-encrypted {} ciphertexts under the active storage key.", reencrypted);
      return completedFuture(null);
    }
  }
}
