// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.background;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.Streams;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.domain.Command;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.ValueTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.transit.KeyMaterial;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.transit.TransitName;
import io.pawl.domain.transit.TransitVersion;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the values of all mounts, and the versions of transit keys, from old storage keys to the
 * active one. The table scan starts only if the counts per key show that there is something to do.
 */
public final class Reencryption implements Job {
  private static final Logger LOG = LoggerFactory.getLogger(Reencryption.class);
  private static final int NAMES_PER_PAGE = 100;
  private static final int BYTES_PER_BATCH = 256 << 10;

  /** Every change also rewrites the history of its value. */
  private static final int BYTES_PER_CHANGE = 1 << 10;

  private final ValueCipher cipher;

  /** How many ciphertexts under each key the last complete pass could not decrypt. */
  private volatile Map<DekId, Long> unreadable = Map.of();

  private record Outdated(ValueName name, ValueVersion version) {}

  public Reencryption(ValueCipher cipher) {
    this.cipher = cipher;
  }

  @Override
  public Stream<Step> plan(State state, long now) {
    Map<DekId, Long> backlog = new HashMap<>();
    for (RingKey key : state.keys().ring().map(KeyRing::keys).orElse(List.of())) {
      backlog.put(key.id(), state.keys().ciphertextsUnder(key.id()));
    }
    state.keys().activeStorageKey().ifPresent(backlog::remove);
    backlog.values().removeIf(count -> count == 0);
    return backlog.isEmpty() || backlog.equals(unreadable)
        ? Stream.empty()
        : new Pass(state, now).steps();
  }

  /** One scan of both tables. A write that races with it may leave work for the next one. */
  private final class Pass {
    private final State state;
    private final long now;
    private final Map<DekId, Long> skipped = new HashMap<>();
    private long reencrypted;

    Pass(State state, long now) {
      this.state = state;
      this.now = now;
    }

    Stream<Step> steps() {
      Stream<Step> values =
          Job.<ValueTable.Listed>pages(
                  last -> state.values().listAll(last.map(ValueTable.Listed::name), NAMES_PER_PAGE))
              .flatMap(page -> batches(page).stream())
              .map(this::reencrypt);
      Stream<Step> transitKeys =
          Job.pages(state.transit()::allVersions)
              .flatMap(List::stream)
              .filter(version -> isOld(version.material().storageKey()))
              .map(this::reencrypt);
      return Streams.concat(values, transitKeys, Stream.of(propose -> finish()));
    }

    private boolean isOld(DekId key) {
      return !state.keys().activeStorageKey().equals(Optional.of(key));
    }

    private List<List<Outdated>> batches(List<ValueTable.Listed> page) {
      List<List<Outdated>> batches = new ArrayList<>();
      int room = 0;
      for (ValueTable.Listed value : page) {
        for (ValueVersion version : value.history().versions()) {
          if (!version.destroyed() && isOld(version.key())) {
            if (room < version.length() + BYTES_PER_CHANGE) {
              batches.add(new ArrayList<>());
              room = BYTES_PER_BATCH;
            }
            batches.get(batches.size() - 1).add(new Outdated(value.name(), version));
            room -= version.length() + BYTES_PER_CHANGE;
          }
        }
      }
      return batches;
    }

    private Step reencrypt(List<Outdated> batch) {
      return step(
          sealer -> {
            List<ValueChange> changes =
                batch.stream().flatMap(each -> reencrypt(each, sealer).stream()).toList();
            return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Command.Write(now, changes));
          });
    }

    private Optional<ValueChange> reencrypt(Outdated outdated, Sealer sealer) {
      ValueName name = outdated.name();
      ValueVersion version = outdated.version();
      return state
          .values()
          .envelope(name, version)
          .flatMap(envelope -> reseal(envelope, ValueCipher.context(name), sealer, "value " + name))
          .map(
              envelope ->
                  new ValueChange.Reencrypt(name, version.number(), version.revision(), envelope));
    }

    private Step reencrypt(TransitVersion version) {
      TransitName name = version.name();
      KeyMaterial old = version.material();
      byte[] context = KeyMaterial.context(name, old.id());
      return step(
          sealer ->
              reseal(old.envelope(), context, sealer, "transit key " + name.value())
                  .map(envelope -> new KeyMaterial(old.id(), old.createdAt(), envelope))
                  .map(material -> new TransitChange.Reencrypt(name, version.number(), material))
                  .map(Command.ChangeTransit::new));
    }

    private Step step(Function<Sealer, Optional<Command>> prepare) {
      return propose ->
          cipher
              .sealer(state)
              .thenApply(prepare)
              .thenCompose(
                  command ->
                      command.isEmpty()
                          ? completedFuture(null)
                          : propose.apply(command.get()).thenAccept(Result::orThrow));
    }

    /** Returns empty if the envelope is damaged. */
    private Optional<Bytes> reseal(Bytes envelope, byte[] context, Sealer sealer, String owner) {
      byte[] plaintext = {};
      try {
        plaintext = new Opener(cipher.keys().keystore()).open(envelope.toArray(), context);
        reencrypted++;
        return Optional.of(Bytes.wrap(sealer.seal(plaintext, context)));
      } catch (Fault fault) {
        if (fault.sentinel() != Sentinel.INTEGRITY) {
          throw fault;
        }
        skipped.merge(Envelope.key(envelope).orElseThrow(), 1L, Long::sum);
        LOG.warn(
            "A version of {} is damaged. Destroy it to free its key. {}", owner, fault.detail());
        return Optional.empty();
      } finally {
        Arrays.fill(plaintext, (byte) 0);
      }
    }

    private CompletableFuture<?> finish() {
      unreadable = skipped;
      LOG.info("Re-encrypted {} ciphertexts under the active storage key.", reencrypted);
      return completedFuture(null);
    }
  }
}
