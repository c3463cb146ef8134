// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.client.Api;
import io.pawl.app.vault.Sessions;
import io.pawl.domain.Command.Write;
import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.Retries;
import io.pawl.domain.Tables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reseal;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Reads and changes values on the leader. Only this class sees their texts: they are sealed before
 * they reach the log, and opened after they were read from the store.
 *
 * <p>The futures fail with a {@link Fault}: {@code NO_LEADER} if this member does not lead.
 */
public final class Values {

  private final State state;
  private final Keys keys;
  private final Sessions sessions;
  private final DiskSpace disk;
  private final Executor background;
  private final Opener opener;
  private final InstantSource clock = InstantSource.system();

  /** A version of a value with its text. */
  public record Opened(ValueVersion version, Bytes text) {}

  private record Sealed(ValueName name, ValueVersion version, Bytes envelope) {}

  /**
   * Texts of versions under old keys, as many as one log entry should have.
   *
   * @param damaged the names of versions that do not open
   */
  private record Old(Map<Sealed, byte[]> texts, Set<String> damaged, Optional<String> next) {
    private static final int NAMES = 100;
    private static final int BYTES = 1 << 20;
  }

  /** Seals the texts of a request under one key. */
  public interface Sealing {
    Bytes seal(ValueName name, byte[] text);

    /**
     * Stores a text.
     *
     * @throws Fault {@code VALUE_TOO_LARGE}
     */
    default Put put(ValueName name, Condition condition, String type, Bytes text) {
      if (text.length() > Put.LENGTH_MAX) {
        throw new Fault(Sentinel.VALUE_TOO_LARGE, "It has %s bytes.".formatted(text.length()));
      }
      return new Put(name, condition, type, seal(name, text.toArray()));
    }
  }

  /**
   * @param background runs what waits for a KEK
   */
  public Values(State state, Keys keys, Sessions sessions, DiskSpace disk, Executor background) {
    this.state = state;
    this.keys = keys;
    this.sessions = sessions;
    this.disk = disk;
    this.background = background;
    this.opener = new Opener(keys.keystore());
  }

  /** Stores a text under a name. */
  public CompletableFuture<Result> put(
      RequestId id, ValueName name, Condition condition, String type, Bytes text) {
    return write(id, sealing -> List.of(sealing.put(name, condition, type, text)));
  }

  /**
   * Makes changes: all of them, or none.
   *
   * @param changes makes them with the sealed texts. Called again if the key is replaced meanwhile
   */
  public CompletableFuture<Result> write(
      RequestId id, Function<Sealing, List<ValueChange>> changes) {
    return sealer()
        .thenCompose(sealer -> write(id, changes.apply((name, text) -> seal(sealer, name, text))))
        .thenCompose(
            result ->
                result instanceof Refused refused && refused.sentinel() == Sentinel.KEY_REPLACED
                    ? write(id, changes)
                    : completedFuture(result));
  }

  /** Makes changes that need no new envelope. */
  public CompletableFuture<Result> write(RequestId id, List<ValueChange> changes) {
    boolean needsRoom =
        changes.stream().anyMatch(change -> !(change instanceof Delete || change instanceof Mark));
    // An earlier attempt may have taken effect, while there was more space.
    return needsRoom && disk.isLow()
        ? state.read(background, tables -> Retries.earlier(tables, id).orElseGet(disk::refusal))
        : state.append(id, new Write(clock.millis(), changes));
  }

  private CompletableFuture<Sealer> sealer() {
    Optional<DekId> active = state.local().activeStorageKey();
    if (active.isEmpty()) {
      return CompletableFuture.failedFuture(
          new Fault(Sentinel.NO_LEADER, "The cluster is making its first keys."));
    }
    DekId key = active.get();
    return keys.keystore().holds(key)
        ? sessions.sealer(key)
        : CompletableFuture.runAsync(keys::refresh, background)
            .thenCompose(done -> sessions.sealer(key));
  }

  private static Bytes seal(Sealer sealer, ValueName name, byte[] text) {
    return Bytes.owning(sealer.seal(text, context(name)));
  }

  /** A value opens only under its own name. */
  private static byte[] context(ValueName name) {
    return name.utf8().toArray();
  }

  /**
   * Reads a value.
   *
   * @param version 0 for the current one
   * @param reader reads the store and opens the value
   */
  public CompletableFuture<Optional<Opened>> get(ValueName name, long version, Executor reader) {
    return state
        .read(reader, tables -> find(tables, name, version))
        .thenCompose(
            found ->
                found.isEmpty() || keys.keystore().holds(found.get().version().key())
                    ? completedFuture(found)
                    : CompletableFuture.runAsync(keys::refresh, background)
                        .thenApply(done -> found))
        .thenApply(
            found ->
                found.map(
                    text -> new Opened(text.version(), Bytes.owning(open(name, text.envelope())))));
  }

  private byte[] open(ValueName name, Bytes envelope) {
    return open(opener, name, envelope);
  }

  /** Opens a text of this value. */
  public static byte[] open(Opener opener, ValueName name, Bytes envelope) {
    return opener.open(envelope.toArray(), context(name));
  }

  private static Optional<Sealed> find(Tables tables, ValueName name, long version) {
    while (true) {
      Optional<ValueVersion> found =
          tables
              .history(name)
              .flatMap(history -> version == 0 ? history.current() : history.version(version))
              .filter(held -> !held.destroyed());
      if (found.isEmpty()) {
        return Optional.empty();
      }
      Optional<Bytes> envelope = tables.text(name, found.get());
      if (envelope.isPresent()) {
        return Optional.of(new Sealed(name, found.get(), envelope.get()));
      }
      // The version was removed between the two reads, so there is a newer state.
    }
  }

  public CompletableFuture<Optional<ValueHistory>> history(ValueName name) {
    return state.read(background, tables -> tables.history(name));
  }

  /** Lists the names that begin with the prefix and follow {@code after}, in order. */
  public CompletableFuture<List<Tables.Listed>> list(String prefix, String after, int limit) {
    return state.read(background, tables -> tables.values(prefix, after, limit));
  }

  /** Lists what a folder has: names, and folders with a slash at their end. */
  public CompletableFuture<List<String>> folder(String prefix) {
    return state.read(background, tables -> tables.children(prefix));
  }

  /** Seals values again that follow a name and are not under the active key, oldest names first. */
  public CompletableFuture<Api.Resealed> reseal(RequestId id, String after) {
    return state
        .read(
            background,
            tables -> {
              Optional<Result> earlier = Retries.earlier(tables, id);
              earlier.ifPresent(Result::orThrow);
              // An earlier attempt has sealed other versions than this one would find.
              return earlier.isPresent()
                  ? new Old(Map.of(), Set.of(), Optional.of(after))
                  : old(tables, after);
            })
        .thenCompose(old -> reseal(id, old));
  }

  private Old old(Tables tables, String after) {
    Optional<DekId> active = tables.activeStorageKey();
    Map<Sealed, byte[]> texts = new LinkedHashMap<>();
    Set<String> damaged = new TreeSet<>();
    String done = after;
    int bytes = 0;
    List<Tables.Listed> names = tables.values("", after, Old.NAMES);
    for (Tables.Listed value : names) {
      for (ValueVersion version : value.history().versions()) {
        if (Optional.of(version.key()).equals(active)) {
          continue;
        }
        if (bytes > 0 && bytes + version.length() > Old.BYTES) {
          return new Old(texts, damaged, Optional.of(done));
        }
        Optional<Bytes> envelope = tables.text(value.name(), version);
        if (envelope.isPresent()) {
          Sealed sealed = new Sealed(value.name(), version, envelope.get());
          // Only what is sealed again counts. Otherwise, damaged versions could hide later ones.
          if (open(sealed, texts, damaged)) {
            bytes += version.length() + 1;
          }
        }
      }
      done = value.name().text();
    }
    return new Old(texts, damaged, names.size() < Old.NAMES ? Optional.empty() : Optional.of(done));
  }

  private boolean open(Sealed sealed, Map<Sealed, byte[]> texts, Set<String> damaged) {
    try {
      texts.put(sealed, open(sealed.name(), sealed.envelope()));
      return true;
    } catch (Fault fault) {
      if (fault.sentinel() != Sentinel.INTEGRITY) {
        throw fault;
      }
      damaged.add(sealed.name().text());
      return false;
    }
  }

  private CompletableFuture<Api.Resealed> reseal(RequestId id, Old old) {
    Api.Resealed resealed =
        new Api.Resealed(old.texts().size(), List.copyOf(old.damaged()), old.next());
    return old.texts().isEmpty()
        ? completedFuture(resealed)
        : write(id, sealing -> reseal(sealing, old.texts()))
            .thenApply(
                result -> {
                  result.orThrow();
                  return resealed;
                });
  }

  private static List<ValueChange> reseal(Sealing sealing, Map<Sealed, byte[]> texts) {
    List<ValueChange> changes = new ArrayList<>();
    texts.forEach(
        (each, text) ->
            changes.add(
                new Reseal(
                    each.name(),
                    each.version().number(),
                    each.version().revision(),
                    sealing.seal(each.name(), text))));
    return changes;
  }
}
