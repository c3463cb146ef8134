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
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reencrypt;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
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
  private final long revision;
  private final List<ChangedValue> changed = new ArrayList<>();

  private ValueRules(State state, long at, long revision) {
    this.state = state;
    this.table = state.values();
    this.at = at;
    this.revision = revision;
  }

  /** Applies every change, or returns the first refusal. */
  static StoredResult write(State state, Write command, long revision) {
    ValueRules values = new ValueRules(state, command.at(), revision);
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
    long version = after.newest().number();
    changed.add(new ChangedValue(name, version, after.current().isEmpty()));
    return new Done(revision, version);
  }

  private StoredResult decide(ValueChange change) {
    Optional<ValueHistory> history = table.history(change.name());
    if (change instanceof Put put) {
      return refusal(put.name(), history, put.condition())
          .or(() -> refusal(put.envelope()))
          .orElseGet(() -> store(put.name(), history, put.type(), put.envelope()));
    }
    if (change instanceof Delete delete) {
      return refusal(delete.name(), history, delete.condition())
          .orElseGet(() -> delete(delete, history));
    }
    if (change instanceof Undo undo) {
      return refusal(undo.name(), history, undo.condition())
          .orElseGet(() -> undo(undo.name(), history));
    }
    return change instanceof Mark mark
        ? mark(mark, history)
        : reencrypt((Reencrypt) change, history);
  }

  private static Optional<StoredResult> refusal(
      ValueName name, Optional<ValueHistory> history, Condition condition) {
    long current = history.flatMap(ValueHistory::current).map(ValueVersion::revision).orElse(0L);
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

  /** Refuses an envelope that is not under the active key, so that old keys gain no new values. */
  private Optional<StoredResult> refusal(Bytes envelope) {
    DekId key = keyOf(envelope);
    Optional<DekId> active = state.keys().activeStorageKey();
    if (active.isEmpty()) {
      return Optional.of(Refusal.of(RefusalCode.NO_ACTIVE_KEY, key.value()));
    }
    return active.get().equals(key)
        ? Optional.empty()
        : Optional.of(Refusal.of(RefusalCode.KEY_REPLACED, key.value(), active.get().value()));
  }

  private static DekId keyOf(Bytes envelope) {
    return Envelope.key(envelope).orElseThrow();
  }

  private StoredResult store(
      ValueName name, Optional<ValueHistory> history, String type, Bytes envelope) {
    ValueVersion added =
        new ValueVersion(
            history.map(existing -> existing.newest().number()).orElse(0L) + 1,
            revision,
            at,
            0,
            false,
            keyOf(envelope),
            envelope.length() - Envelope.OVERHEAD,
            type);
    ValueHistory after =
        history
            .map(existing -> existing.with(added))
            .orElseGet(() -> new ValueHistory(List.of(added)));
    history
        .map(existing -> existing.versions().get(0))
        .filter(oldest -> !oldest.destroyed() && oldest.number() < after.versions().get(0).number())
        .ifPresent(evicted -> table.removeEnvelope(name, evicted));
    table.putEnvelope(name, added, envelope);
    table.putHistory(name, after);
    return changed(name, after);
  }

  private StoredResult delete(Delete delete, Optional<ValueHistory> history) {
    boolean exists =
        history
            .filter(existing -> delete.withHistory() || existing.current().isPresent())
            .isPresent();
    if (!exists) {
      return notFound(delete.name());
    }
    ValueHistory existing = history.orElseThrow();
    ValueHistory after = existing.marked(Mark.Kind.DELETE, List.of(existing.newest().number()), at);
    if (delete.withHistory()) {
      table.purge(delete.name());
    } else {
      table.putHistory(delete.name(), after);
    }
    return changed(delete.name(), after);
  }

  private StoredResult mark(Mark mark, Optional<ValueHistory> history) {
    if (history.isEmpty()) {
      return notFound(mark.name());
    }
    if (mark.kind() == Mark.Kind.DESTROY) {
      history.get().versions().stream()
          .filter(each -> !each.destroyed() && mark.versions().contains(each.number()))
          .forEach(each -> table.removeEnvelope(mark.name(), each));
    }
    ValueHistory after = history.get().marked(mark.kind(), mark.versions(), at);
    table.putHistory(mark.name(), after);
    return changed(mark.name(), after);
  }

  private static Refusal notFound(ValueName name) {
    return Refusal.of(RefusalCode.VALUE_UNKNOWN, name);
  }

  /** The envelope can be copied, because it is bound to the name but not to the version. */
  private StoredResult undo(ValueName name, Optional<ValueHistory> history) {
    if (history.isEmpty()) {
      return notFound(name);
    }
    ValueVersion newest = history.get().newest();
    long number = newest.deleted() ? newest.number() : newest.number() - 1;
    return history
        .get()
        .version(number)
        .filter(before -> !before.destroyed())
        .map(
            before ->
                store(name, history, before.type(), table.envelope(name, before).orElseThrow()))
        .orElseGet(() -> Refusal.of(RefusalCode.NO_EARLIER_VERSION, name, newest.number()));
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
      table.removeEnvelope(reencrypt.name(), target.get());
      table.putEnvelope(
          reencrypt.name(), after.version(reencrypt.version()).orElseThrow(), reencrypt.envelope());
      table.putHistory(reencrypt.name(), after);
    }
    return refusal.orElse(new Done(revision, 0));
  }
}
