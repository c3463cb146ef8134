// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.model;

import static io.pawl.domain.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.ChangeTable;
import io.pawl.domain.Command;
import io.pawl.domain.State;
import io.pawl.domain.ValueTable;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.key.DekId;
import io.pawl.domain.model.Coverage.Scenario;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reencrypt;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Specifies versioned values and their change events. */
final class ValuesModel {
  private static final int MAX_VERSIONS = 10;

  /**
   * One version of a value.
   *
   * @param deletedAt 0 unless the version is soft-deleted
   * @param ciphertext empty once the version is destroyed
   */
  record Version(
      long number,
      long revision,
      long storedAt,
      String type,
      int length,
      long deletedAt,
      long key,
      Optional<Bytes> ciphertext) {

    boolean isLive() {
      return deletedAt == 0 && ciphertext.isPresent();
    }

    Version withDeletedAt(long time) {
      return new Version(number, revision, storedAt, type, length, time, key, ciphertext);
    }

    Version withCiphertext(long newKey, Optional<Bytes> envelope) {
      return new Version(number, revision, storedAt, type, length, deletedAt, newKey, envelope);
    }
  }

  private record Event(long revision, String name, long version, boolean deleted) {}

  private final KeysModel keys;
  private final Map<String, List<Version>> values = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();

  ValuesModel(KeysModel keys) {
    this.keys = keys;
  }

  /** The retained versions of a value, oldest first. */
  List<Version> versions(ValueName name) {
    return values.getOrDefault(name.value(), List.of());
  }

  /** The revision that stored the newest version, or 0 if that version is not live. */
  static long etag(List<Version> versions) {
    return !versions.isEmpty() && newest(versions).isLive() ? newest(versions).revision() : 0;
  }

  private static Version newest(List<Version> versions) {
    return versions.get(versions.size() - 1);
  }

  /** Applies all changes or none, and returns the version number that the last one reports. */
  long write(Command.Write command, long revision) throws Rejection {
    Map<String, Draft> drafts = new HashMap<>();
    List<Event> newEvents = new ArrayList<>();
    long reported = 0;
    for (ValueChange change : command.changes()) {
      Draft draft =
          drafts.computeIfAbsent(
              change.name().value(),
              name -> new Draft(name, versions(change.name()), revision, command.at()));
      Optional<Event> event = draft.apply(change);
      event.ifPresent(newEvents::add);
      reported = event.map(Event::version).orElse(0L);
    }
    drafts.forEach((name, draft) -> values.put(name, draft.versions));
    values.values().removeIf(List::isEmpty);
    events.addAll(newEvents);
    command.changes().forEach(change -> Coverage.record(change.getClass()));
    return reported;
  }

  void clearEvents() {
    events.clear();
  }

  /** A working copy of one value, which is discarded if the write is refused. */
  private final class Draft {
    private final String name;
    private final List<Version> versions;
    private final long revision;
    private final long now;

    Draft(String name, List<Version> versions, long revision, long now) {
      this.name = name;
      this.versions = new ArrayList<>(versions);
      this.revision = revision;
      this.now = now;
    }

    Optional<Event> apply(ValueChange change) throws Rejection {
      if (change instanceof Put put) {
        requireCondition(put.condition());
        requireActiveKey(put.envelope());
        return Optional.of(append(put.type(), put.envelope()));
      } else if (change instanceof Delete delete) {
        return Optional.of(delete(delete));
      } else if (change instanceof Undo undo) {
        return Optional.of(undo(undo));
      } else if (change instanceof Mark mark) {
        return Optional.of(mark(mark.kind(), mark.versions()));
      } else if (change instanceof Reencrypt reencrypt) {
        reencrypt(reencrypt);
        return Optional.empty();
      }
      throw new AssertionError("Add a rule to the model for " + change.getClass());
    }

    private Event append(String type, Bytes envelope) {
      long number = versions.isEmpty() ? 1 : newest(versions).number() + 1;
      int length = FakeEnvelope.contentLength(envelope);
      long key = FakeEnvelope.key(envelope);
      versions.add(new Version(number, revision, now, type, length, 0, key, Optional.of(envelope)));
      if (versions.size() > MAX_VERSIONS) {
        versions.remove(0);
        Coverage.record(Scenario.VERSION_EVICTED);
      }
      return event();
    }

    private Event delete(Delete delete) throws Rejection {
      requireCondition(delete.condition());
      boolean exists = delete.withHistory() ? !versions.isEmpty() : etag(versions) != 0;
      require(exists, RefusalCode.VALUE_UNKNOWN, name);
      Event event = mark(Mark.Kind.DELETE, List.of(newest(versions).number()));
      if (delete.withHistory()) {
        versions.clear();
      }
      return event;
    }

    private Event undo(Undo undo) throws Rejection {
      requireCondition(undo.condition());
      require(!versions.isEmpty(), RefusalCode.VALUE_UNKNOWN, name);
      int index = versions.size() - (newest(versions).isLive() ? 2 : 1);
      require(
          index >= 0 && versions.get(index).ciphertext().isPresent(),
          RefusalCode.NO_EARLIER_VERSION,
          name,
          newest(versions).number());
      Version restored = versions.get(index);
      return append(restored.type(), restored.ciphertext().orElseThrow());
    }

    private Event mark(Mark.Kind kind, List<Long> numbers) throws Rejection {
      require(!versions.isEmpty(), RefusalCode.VALUE_UNKNOWN, name);
      versions.replaceAll(each -> numbers.contains(each.number()) ? marked(each, kind) : each);
      return event();
    }

    private Version marked(Version version, Mark.Kind kind) {
      return switch (kind) {
        case DELETE -> version.isLive() ? version.withDeletedAt(now) : version;
        case RESTORE -> version.withDeletedAt(0);
        case DESTROY -> version.withCiphertext(version.key(), Optional.empty());
      };
    }

    /** Does nothing if the version has been evicted, destroyed or replaced in the meantime. */
    private void reencrypt(Reencrypt reencrypt) throws Rejection {
      requireActiveKey(reencrypt.envelope());
      long key = FakeEnvelope.key(reencrypt.envelope());
      for (int i = 0; i < versions.size(); i++) {
        Version version = versions.get(i);
        if (version.number() == reencrypt.version()
            && version.revision() == reencrypt.revision()
            && version.ciphertext().isPresent()) {
          versions.set(i, version.withCiphertext(key, Optional.of(reencrypt.envelope())));
          if (key != version.key()) {
            Coverage.record(Scenario.REENCRYPTED_UNDER_NEW_KEY);
          }
        }
      }
    }

    private void requireCondition(Condition condition) throws Rejection {
      long expected = condition.revision();
      long actual = etag(versions);
      if (expected == 0) {
        require(actual == 0, RefusalCode.VALUE_EXISTS, name, actual);
      } else if (expected > 0) {
        require(actual != 0, RefusalCode.VALUE_MISSING, name, expected);
        require(actual == expected, RefusalCode.ETAG_MISMATCH, name, actual, expected);
      }
    }

    private void requireActiveKey(Bytes envelope) throws Rejection {
      long key = FakeEnvelope.key(envelope);
      long active =
          keys.activeStorageKey().orElseThrow(() -> new Rejection(RefusalCode.NO_ACTIVE_KEY, key));
      require(key == active, RefusalCode.KEY_REPLACED, key, active);
    }

    private Event event() {
      return new Event(revision, name, newest(versions).number(), !newest(versions).isLive());
    }
  }

  void verify(State state, int ciphertextRows) {
    assertThat(storedValues(state)).as("values").isEqualTo(values);
    assertThat(storedEvents(state)).as("change events").isEqualTo(events);

    List<DekId> keysInUse =
        values.values().stream()
            .flatMap(List::stream)
            .filter(version -> version.ciphertext().isPresent())
            .map(version -> new DekId(version.key()))
            .toList();
    assertThat(ciphertextRows).as("ciphertext rows").isEqualTo(keysInUse.size());
    assertThat(state.values().versionsByKey())
        .as("ciphertexts per key")
        .isEqualTo(
            keysInUse.stream().collect(Collectors.groupingBy(key -> key, Collectors.counting())));
  }

  private static Map<String, List<Version>> storedValues(State state) {
    Map<String, List<Version>> stored = new TreeMap<>();
    for (ValueTable.Listed value : state.values().list("", "", Integer.MAX_VALUE).items()) {
      List<Version> versions = new ArrayList<>();
      for (ValueVersion version : value.history().versions()) {
        Optional<Bytes> ciphertext = state.values().envelope(value.name(), version);
        assertThat(version.destroyed()).as("destroyed").isEqualTo(ciphertext.isEmpty());
        versions.add(
            new Version(
                version.number(),
                version.revision(),
                version.storedAt(),
                version.type(),
                version.length(),
                version.deletedAt(),
                version.key().value(),
                ciphertext));
      }
      stored.put(value.name().value(), versions);
    }
    return stored;
  }

  private static List<Event> storedEvents(State state) {
    List<Event> stored = new ArrayList<>();
    for (ChangeTable.ChangeSet changed : state.changes().after(0).items()) {
      assertThat(changed.values()).as("events of one revision").isNotEmpty();
      for (ChangedValue value : changed.values()) {
        stored.add(
            new Event(changed.revision(), value.name().value(), value.version(), value.deleted()));
      }
    }
    return stored;
  }
}
