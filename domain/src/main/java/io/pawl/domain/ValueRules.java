// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Command.Write;
import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Configure;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Permitted;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reencrypt;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueMetadata;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueSettings;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies changes to values. Envelopes are stored and copied, but never decrypted. */
final class ValueRules {
  private final State state;
  private final ValueTable table;
  private final long at;
  private final ValueSettings defaults;
  private final long revision;
  private final List<ChangedValue> changed = new ArrayList<>();

  private ValueRules(State state, Write command, long revision) {
    this.state = state;
    this.table = state.values();
    this.at = command.at();
    this.defaults = command.defaults();
    this.revision = revision;
  }

  /** Applies every change, or returns the first refusal. */
  static StoredResult write(State state, Write command, long revision) {
    ValueRules values = new ValueRules(state, command, revision);
    StoredResult last = new Done(revision, 0);
    for (ValueChange change : command.changes()) {
      last = values.decide(change);
      if (last instanceof Refusal) {
        return last;
      }
    }
    if (!values.changed.isEmpty()) {
      state.changes().put(revision, values.changed);
    }
    return last;
  }

  /** Records a change for watches. */
  private Done changed(ValueName name, ValueHistory after) {
    long version = after.newestNumber();
    changed.add(new ChangedValue(name, version, after.current().isEmpty()));
    return new Done(revision, version);
  }

  private StoredResult decide(ValueChange change) {
    ValueName name = change.name();
    Optional<ValueHistory> stored = table.history(name);
    if (change instanceof Reencrypt reencrypt) {
      return reencrypt(reencrypt, stored);
    }
    ValueHistory history = stored.orElseGet(() -> ValueHistory.empty(at)).asOf(at);
    if (change instanceof Put put) {
      return refusal(name, stored.isPresent(), put.permitted())
          .or(() -> refusalToStore(name, history, put.condition()))
          .or(() -> refusal(put.envelope()))
          .orElseGet(() -> store(name, history, put.type(), put.envelope()));
    }
    if (change instanceof Configure configure) {
      return configure.update().isPatch() && stored.isEmpty()
          ? notFound(name)
          : refusal(name, stored.isPresent(), configure.permitted())
              .orElseGet(() -> configure(configure, history));
    }
    if (change instanceof Delete delete) {
      boolean exists = delete.withHistory() ? stored.isPresent() : history.current().isPresent();
      return refusal(name, history, delete.condition())
          .orElseGet(() -> exists ? delete(delete, history) : notFound(name));
    }
    if (change instanceof Undo undo) {
      return refusalToStore(name, history, undo.condition()).orElseGet(() -> undo(name, history));
    }
    return mark((Mark) change, history);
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
        Refusal.of(exists ? RefusalCode.UPDATE_DENIED : RefusalCode.CREATE_DENIED, name));
  }

  private Optional<StoredResult> refusalToStore(
      ValueName name, ValueHistory history, Condition condition) {
    return condition.equals(Condition.NONE) && settings(history).casRequired()
        ? Optional.of(Refusal.of(RefusalCode.CONDITION_REQUIRED, name))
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
      return Optional.of(Refusal.of(RefusalCode.VALUE_EXISTS, name, current));
    }
    return Optional.of(
        current == 0
            ? Refusal.of(RefusalCode.VALUE_MISSING, name, expected)
            : Refusal.of(RefusalCode.ETAG_MISMATCH, name, current, expected));
  }

  private Optional<StoredResult> refusal(Bytes envelope) {
    return KeyRules.refusalUnlessActive(state, keyOf(envelope));
  }

  private static DekId keyOf(Bytes envelope) {
    return Envelope.key(envelope).orElseThrow();
  }

  private StoredResult store(ValueName name, ValueHistory history, String type, Bytes envelope) {
    ValueSettings settings = settings(history);
    ValueVersion added =
        new ValueVersion(
            history.newestNumber() + 1,
            revision,
            at,
            0,
            settings.expiry(at),
            false,
            keyOf(envelope),
            envelope.length() - Envelope.OVERHEAD,
            type);
    ValueHistory after = history.with(added, settings.retainedVersions());
    int evicted = history.versions().size() + 1 - after.versions().size();
    table.removeEnvelopes(name, history.versions().subList(0, evicted));
    table.putEnvelope(name, added, envelope);
    table.putHistory(name, after);
    return changed(name, after);
  }

  /** A lower limit on versions takes effect with the next one, and watches see no change. */
  private StoredResult configure(Configure configure, ValueHistory history) {
    Optional<ValueMetadata> metadata = configure.update().applyTo(history.metadata(), at);
    if (metadata.isEmpty()) {
      return Refusal.of(
          RefusalCode.METADATA_TOO_LARGE,
          configure.name(),
          ValueMetadata.MAX_CUSTOM_KEYS,
          ValueMetadata.MAX_CUSTOM_BYTES);
    }
    table.putHistory(configure.name(), new ValueHistory(metadata.get(), history.versions()));
    return new Done(revision, 0);
  }

  private StoredResult delete(Delete delete, ValueHistory history) {
    ValueHistory after =
        history.marked(Mark.Kind.DELETE, List.of(history.newestNumber()), at, settings(history));
    if (delete.withHistory()) {
      table.purge(delete.name());
    } else {
      table.putHistory(delete.name(), after);
    }
    return changed(delete.name(), after);
  }

  private StoredResult mark(Mark mark, ValueHistory history) {
    if (history.versions().isEmpty()) {
      return notFound(mark.name());
    }
    if (mark.kind() == Mark.Kind.DESTROY) {
      table.removeEnvelopes(
          mark.name(),
          history.versions().stream()
              .filter(each -> mark.versions().contains(each.number()))
              .toList());
    }
    ValueHistory after = history.marked(mark.kind(), mark.versions(), at, settings(history));
    table.putHistory(mark.name(), after);
    return changed(mark.name(), after);
  }

  private static Refusal notFound(ValueName name) {
    return Refusal.of(RefusalCode.VALUE_UNKNOWN, name);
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
                store(name, history, before.type(), table.envelope(name, before).orElseThrow()))
        .orElseGet(() -> Refusal.of(RefusalCode.NO_EARLIER_VERSION, name, newest));
  }

  private StoredResult reencrypt(Reencrypt reencrypt, Optional<ValueHistory> history) {
    Optional<ValueVersion> target =
        history
            .flatMap(existing -> existing.version(reencrypt.version()))
            .filter(version -> version.revision() == reencrypt.revision() && !version.destroyed());
    Optional<StoredResult> refusal = refusal(reencrypt.envelope());
    if (target.isPresent() && refusal.isEmpty()) {
      DekId key = keyOf(reencrypt.envelope());
      ValueHistory after = history.orElseThrow().encryptedUnder(key, target.get());
      table.removeEnvelopes(reencrypt.name(), List.of(target.get()));
      table.putEnvelope(
          reencrypt.name(), after.version(reencrypt.version()).orElseThrow(), reencrypt.envelope());
      table.putHistory(reencrypt.name(), after);
    }
    return refusal.orElse(new Done(revision, 0));
  }
}
