// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Configure;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueChange.Mark;
import io.pawl.secrets.features.kv.state.ValueChange.Permitted;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueChange.Reencrypt;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies changes to values. Envelopes are stored and copied, but never decrypted. */
public final class ValueRules {
  private final CommandTransaction tx;
  private final long at;
  private final ValueSettings defaults;
  private final List<ChangedValue> changed = new ArrayList<>();

  ValueRules(CommandTransaction tx, long at, ValueSettings defaults) {
    this.tx = tx;
    this.at = at;
    this.defaults = defaults;
  }

  /** Applies every change, or returns the first refusal. */
  StoredResult applyAll(List<ValueChange> changes) {
    StoredResult last = tx.done();
    for (ValueChange change : changes) {
      last = change.decide(this);
      if (last instanceof Refusal) {
        return last;
      }
    }
    if (!changed.isEmpty()) {
      ChangeTable.put(tx, changed);
    }
    return last;
  }

  /** Records a change for watches. */
  private Done changed(ValueName name, ValueHistory after) {
    long version = after.newestNumber();
    changed.add(new ChangedValue(name, version, after.current().isEmpty()));
    return new Done(tx.newRevision(), version);
  }

  StoredResult put(Put put) {
    ValueName name = put.name();
    Optional<ValueHistory> stored = ValueTable.history(tx, name);
    ValueHistory history = asOfNow(stored);
    return refusal(name, stored.isPresent(), put.permitted())
        .or(() -> refusalToStore(name, history, put.condition()))
        .or(() -> refusal(put.envelope()))
        .orElseGet(() -> store(name, history, put.type(), put.envelope()));
  }

  private ValueHistory asOfNow(Optional<ValueHistory> stored) {
    return stored.orElseGet(() -> ValueHistory.empty(at)).asOf(at);
  }

  private ValueSettings settings(ValueHistory history) {
    return history.metadata().settings().combinedWith(defaults);
  }

  private static Optional<StoredResult> refusal(
      ValueName name, boolean exists, Permitted permitted) {
    if (exists ? permitted.update() : permitted.create()) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.named(exists ? KvRefusal.UPDATE_DENIED : KvRefusal.CREATE_DENIED, name.value()));
  }

  private Optional<StoredResult> refusalToStore(
      ValueName name, ValueHistory history, Condition condition) {
    return condition.equals(Condition.NONE) && settings(history).casRequired()
        ? Optional.of(Refusal.named(KvRefusal.CONDITION_REQUIRED, name.value()))
        : refusal(name, history, condition);
  }

  private static Optional<StoredResult> refusal(
      ValueName name, ValueHistory history, Condition condition) {
    long current = history.current().map(ValueVersion::revision).orElse(0L);
    long expected = condition.revision();
    if (condition.equals(Condition.NONE) || expected == current) {
      return Optional.empty();
    }
    if (condition.equals(Condition.ABSENT)) {
      return Optional.of(Refusal.named(KvRefusal.VALUE_EXISTS, name.value(), current));
    }
    return Optional.of(
        current == 0
            ? Refusal.named(KvRefusal.VALUE_MISSING, name.value(), expected)
            : Refusal.named(KvRefusal.ETAG_MISMATCH, name.value(), current, expected));
  }

  private Optional<StoredResult> refusal(Bytes envelope) {
    return KeyTable.refusalUnlessActive(tx, keyOf(envelope));
  }

  private static DekId keyOf(Bytes envelope) {
    return Envelope.key(envelope).orElseThrow();
  }

  private StoredResult store(ValueName name, ValueHistory history, String type, Bytes envelope) {
    ValueSettings settings = settings(history);
    ValueVersion added =
        new ValueVersion(
            history.newestNumber() + 1,
            tx.newRevision(),
            at,
            0,
            settings.expiry(at),
            false,
            keyOf(envelope),
            envelope.length() - Envelope.OVERHEAD,
            type);
    ValueHistory after = history.with(added, settings.retainedVersions());
    int evicted = history.versions().size() + 1 - after.versions().size();
    ValueTable.removeEnvelopes(tx, name, history.versions().subList(0, evicted));
    ValueTable.putEnvelope(tx, name, added, envelope);
    ValueTable.putHistory(tx, name, after);
    return changed(name, after);
  }

  StoredResult configure(Configure configure) {
    ValueName name = configure.name();
    Optional<ValueHistory> stored = ValueTable.history(tx, name);
    return configure.update().isPatch() && stored.isEmpty()
        ? notFound(name)
        : refusal(name, stored.isPresent(), configure.permitted())
            .orElseGet(() -> configure(configure, asOfNow(stored)));
  }

  /**
   * Updates a value's metadata, without an event for watches. A lower limit on versions takes
   * effect when the next version is stored.
   */
  private StoredResult configure(Configure configure, ValueHistory history) {
    Optional<ValueMetadata> metadata = configure.update().applyTo(history.metadata(), at);
    if (metadata.isEmpty()) {
      return Refusal.named(
          KvRefusal.METADATA_TOO_LARGE,
          configure.name().value(),
          ValueMetadata.MAX_CUSTOM_KEYS,
          ValueMetadata.MAX_CUSTOM_BYTES);
    }
    ValueTable.putHistory(
        tx, configure.name(), new ValueHistory(metadata.get(), history.versions()));
    return tx.done();
  }

  StoredResult delete(Delete delete) {
    Optional<ValueHistory> stored = ValueTable.history(tx, delete.name());
    ValueHistory history = asOfNow(stored);
    boolean exists = delete.withHistory() ? stored.isPresent() : history.current().isPresent();
    return refusal(delete.name(), history, delete.condition())
        .orElseGet(() -> exists ? delete(delete, history) : notFound(delete.name()));
  }

  private StoredResult delete(Delete delete, ValueHistory history) {
    ValueHistory after =
        history.marked(MarkKind.DELETE, List.of(history.newestNumber()), at, settings(history));
    if (delete.withHistory()) {
      ValueTable.purge(tx, delete.name());
    } else {
      ValueTable.putHistory(tx, delete.name(), after);
    }
    return changed(delete.name(), after);
  }

  StoredResult mark(Mark mark) {
    ValueHistory history = asOfNow(ValueTable.history(tx, mark.name()));
    if (history.versions().isEmpty()) {
      return notFound(mark.name());
    }
    if (mark.kind() == MarkKind.DESTROY) {
      ValueTable.removeEnvelopes(
          tx,
          mark.name(),
          history.versions().stream()
              .filter(each -> mark.versions().contains(each.number()))
              .toList());
    }
    ValueHistory after = history.marked(mark.kind(), mark.versions(), at, settings(history));
    ValueTable.putHistory(tx, mark.name(), after);
    return changed(mark.name(), after);
  }

  private static Refusal notFound(ValueName name) {
    return Refusal.named(KvRefusal.VALUE_UNKNOWN, name.value());
  }

  StoredResult undo(Undo undo) {
    ValueName name = undo.name();
    ValueHistory history = asOfNow(ValueTable.history(tx, name));
    return refusalToStore(name, history, undo.condition()).orElseGet(() -> undo(name, history));
  }

  /** The envelope can be copied, because it is bound to the name but not to the version. */
  private StoredResult undo(ValueName name, ValueHistory history) {
    if (history.versions().isEmpty()) {
      return notFound(name);
    }
    long newest = history.newestNumber();
    return history
        .version(history.current().isPresent() ? newest - 1 : newest)
        .filter(before -> !before.destroyed())
        .map(
            before ->
                store(
                    name,
                    history,
                    before.type(),
                    ValueTable.envelope(tx, name, before).orElseThrow()))
        .orElseGet(() -> Refusal.named(KvRefusal.NO_EARLIER_VERSION, name.value(), newest));
  }

  StoredResult reencrypt(Reencrypt reencrypt) {
    ValueName name = reencrypt.name();
    Optional<ValueHistory> history = ValueTable.history(tx, name);
    Optional<ValueVersion> target =
        history
            .flatMap(existing -> existing.version(reencrypt.version()))
            .filter(version -> version.revision() == reencrypt.revision() && !version.destroyed());
    Optional<StoredResult> refusal = refusal(reencrypt.envelope());
    if (target.isPresent() && refusal.isEmpty()) {
      DekId key = keyOf(reencrypt.envelope());
      ValueTable.removeEnvelopes(tx, name, List.of(target.get()));
      ValueTable.putEnvelope(tx, name, target.get().encryptedUnder(key), reencrypt.envelope());
      ValueTable.putHistory(tx, name, history.orElseThrow().encryptedUnder(key, target.get()));
    }
    return refusal.orElse(tx.done());
  }
}
