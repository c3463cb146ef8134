// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.state.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.ChangeTable;
import io.pawl.secrets.features.kv.state.ChangedValue;
import io.pawl.secrets.features.kv.state.KvRefusal;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Configure;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueChange.Mark;
import io.pawl.secrets.features.kv.state.ValueChange.Permitted;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueChange.Reencrypt;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Specifies versioned values and their change events. */
final class ValuesModel {
  private static final int DEFAULT_VERSIONS = 10;

  /**
   * One version of a value.
   *
   * @param deletedAt 0 unless the version is soft-deleted
   * @param expiresAt 0 unless the version is due to be soft-deleted
   * @param ciphertext empty once the version is destroyed
   */
  record Version(
      long number,
      long revision,
      long storedAt,
      String type,
      int length,
      long deletedAt,
      long expiresAt,
      long key,
      Optional<Bytes> ciphertext) {

    boolean isLive() {
      return deletedAt == 0 && ciphertext.isPresent();
    }

    Version withTimes(long deletion, long expiry) {
      return new Version(
          number, revision, storedAt, type, length, deletion, expiry, key, ciphertext);
    }

    Version withCiphertext(long newKey, Optional<Bytes> envelope) {
      return new Version(
          number, revision, storedAt, type, length, deletedAt, expiresAt, newKey, envelope);
    }
  }

  private record Event(long revision, ValueName name, long version, boolean deleted) {}

  private record Value(ValueMetadata metadata, List<Version> versions) {}

  private final KeysModel keys;
  private final Map<ValueName, Value> values =
      new TreeMap<>(Comparator.comparing(ValueName::toBytes));
  private final List<Event> events = new ArrayList<>();

  ValuesModel(KeysModel keys) {
    this.keys = keys;
  }

  /** The retained versions of a value, oldest first. */
  List<Version> versions(ValueName name) {
    return Optional.ofNullable(values.get(name)).map(Value::versions).orElse(List.of());
  }

  /** The revision that stored the newest version, or 0 if that version is not live. */
  static long etag(List<Version> versions) {
    return !versions.isEmpty() && newest(versions).isLive() ? newest(versions).revision() : 0;
  }

  private static Version newest(List<Version> versions) {
    return versions.get(versions.size() - 1);
  }

  /** Applies all changes or none, and returns the version number that the last one reports. */
  long write(Write command, long revision) throws Rejection {
    Map<ValueName, Draft> drafts = new HashMap<>();
    List<Event> newEvents = new ArrayList<>();
    long reported = 0;
    for (ValueChange change : command.changes()) {
      Draft draft =
          drafts.computeIfAbsent(change.name(), name -> new Draft(name, command, revision));
      Optional<Event> event = draft.apply(change);
      event.ifPresent(newEvents::add);
      reported = event.map(Event::version).orElse(0L);
    }
    drafts.values().forEach(Draft::commit);
    events.addAll(newEvents);
    command.changes().forEach(change -> Coverage.record(change.getClass()));
    return reported;
  }

  /** The keys of the rows that a sweep of this mount would name. */
  Stream<Bytes> keysOf(long mount) {
    return values.keySet().stream().filter(name -> name.mount() == mount).map(ValuesModel::key);
  }

  private static Bytes key(ValueName name) {
    return Bytes.utf8("!value|").concat(name.toBytes());
  }

  void sweep(List<Bytes> rows) {
    if (values.keySet().removeIf(name -> rows.contains(key(name)))) {
      Coverage.record(Scenario.VALUE_SWEPT);
    }
  }

  /** Removes a value with its history, without an event. */
  void purge(ValueName name) {
    values.remove(name);
  }

  void clearEvents() {
    events.clear();
  }

  /** A working copy of one value, which is discarded if the write is refused. */
  private final class Draft {
    private final ValueName valueName;
    private final String name;
    private final List<Version> versions;
    private final ValueSettings defaults;
    private final long revision;
    private final long now;
    private ValueMetadata metadata;
    private boolean exists;

    Draft(ValueName valueName, Write command, long revision) {
      this.valueName = valueName;
      this.name = valueName.value();
      this.versions = new ArrayList<>(versions(valueName));
      this.defaults = command.defaults();
      this.revision = revision;
      this.now = command.at();
      Value old = values.get(valueName);
      this.exists = old != null;
      this.metadata =
          old != null
              ? old.metadata()
              : new ValueMetadata(ValueSettings.UNSET, new TreeMap<>(), now, now);
    }

    void commit() {
      if (exists) {
        values.put(valueName, new Value(metadata, versions));
      } else {
        values.remove(valueName);
      }
    }

    Optional<Event> apply(ValueChange change) throws Rejection {
      if (!(change instanceof Reencrypt)) {
        versions.replaceAll(this::deletedIfExpired);
      }
      if (change instanceof Put put) {
        requirePermission(put.permitted());
        requireConditionToStore(put.condition());
        keys.requireActiveKey(put.envelope());
        return Optional.of(append(put.type(), put.envelope()));
      } else if (change instanceof Configure configure) {
        configure(configure);
        return Optional.empty();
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
      versions.add(
          new Version(
              number, revision, now, type, length, 0, expiry(), key, Optional.of(envelope)));
      exists = true;
      long limit = Math.max(defaults.maxVersions(), metadata.settings().maxVersions());
      while (versions.size() > (limit == 0 ? DEFAULT_VERSIONS : limit)) {
        versions.remove(0);
        Coverage.record(Scenario.VERSION_EVICTED);
      }
      return event();
    }

    private long expiry() {
      return LongStream.of(defaults.deleteAfter(), metadata.settings().deleteAfter())
          .filter(duration -> duration > 0)
          .map(duration -> now + duration)
          .min()
          .orElse(0);
    }

    private Version deletedIfExpired(Version version) {
      if (version.expiresAt() == 0 || now < version.expiresAt()) {
        return version;
      }
      Coverage.record(Scenario.VERSION_EXPIRED);
      return version.withTimes(version.expiresAt(), 0);
    }

    private void configure(Configure configure) throws Rejection {
      ValueMetadata.Update update = configure.update();
      require(exists || !update.isPatch(), KvRefusal.VALUE_UNKNOWN, name);
      requirePermission(configure.permitted());
      NavigableMap<String, String> custom =
          new TreeMap<>(update.custom().orElse(metadata.custom()));
      if (update.isPatch()) {
        metadata.custom().forEach(custom::putIfAbsent);
        custom.values().removeIf(String::isEmpty);
      }
      ValueSettings old = metadata.settings();
      ValueSettings settings =
          new ValueSettings(
              update.settings().maxVersions().orElse(old.maxVersions()),
              update.settings().casRequired().orElse(old.casRequired()),
              update.settings().deleteAfter().orElse(old.deleteAfter()));
      metadata = new ValueMetadata(settings, custom, metadata.createdAt(), now);
      exists = true;
    }

    private Event delete(Delete delete) throws Rejection {
      requireCondition(delete.condition());
      require(delete.withHistory() ? exists : etag(versions) != 0, KvRefusal.VALUE_UNKNOWN, name);
      Event event =
          versions.isEmpty() ? event() : mark(MarkKind.DELETE, List.of(newest(versions).number()));
      if (delete.withHistory()) {
        versions.clear();
        exists = false;
      }
      return event;
    }

    private Event undo(Undo undo) throws Rejection {
      requireConditionToStore(undo.condition());
      require(!versions.isEmpty(), KvRefusal.VALUE_UNKNOWN, name);
      int index = versions.size() - (newest(versions).isLive() ? 2 : 1);
      require(
          index >= 0 && versions.get(index).ciphertext().isPresent(),
          KvRefusal.NO_EARLIER_VERSION,
          name,
          newest(versions).number());
      Version restored = versions.get(index);
      return append(restored.type(), restored.ciphertext().orElseThrow());
    }

    private Event mark(MarkKind kind, List<Long> numbers) throws Rejection {
      require(!versions.isEmpty(), KvRefusal.VALUE_UNKNOWN, name);
      versions.replaceAll(each -> numbers.contains(each.number()) ? marked(each, kind) : each);
      return event();
    }

    private Version marked(Version version, MarkKind kind) {
      return switch (kind) {
        case DELETE -> version.isLive() ? version.withTimes(now, 0) : version;
        case RESTORE -> version.ciphertext().isPresent() ? version.withTimes(0, expiry()) : version;
        case DESTROY ->
            version
                .withTimes(version.deletedAt(), 0)
                .withCiphertext(version.key(), Optional.empty());
      };
    }

    /** Does nothing if the version has been evicted, destroyed or replaced in the meantime. */
    private void reencrypt(Reencrypt reencrypt) throws Rejection {
      keys.requireActiveKey(reencrypt.envelope());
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

    private void requirePermission(Permitted permitted) throws Rejection {
      require(exists || permitted.create(), KvRefusal.CREATE_DENIED, name);
      require(!exists || permitted.update(), KvRefusal.UPDATE_DENIED, name);
    }

    private void requireConditionToStore(Condition condition) throws Rejection {
      boolean isRequired = defaults.casRequired() || metadata.settings().casRequired();
      require(!isRequired || condition.revision() >= 0, KvRefusal.CONDITION_REQUIRED, name);
      requireCondition(condition);
    }

    private void requireCondition(Condition condition) throws Rejection {
      long expected = condition.revision();
      long actual = etag(versions);
      if (expected == 0) {
        require(actual == 0, KvRefusal.VALUE_EXISTS, name, actual);
      } else if (expected > 0) {
        require(actual != 0, KvRefusal.VALUE_MISSING, name, expected);
        require(actual == expected, KvRefusal.ETAG_MISMATCH, name, actual, expected);
      }
    }

    private Event event() {
      return new Event(
          revision,
          valueName,
          versions.isEmpty() ? 0 : newest(versions).number(),
          etag(versions) == 0);
    }
  }

  void verify(State state, int ciphertextRows) {
    assertThat(storedValues(state)).as("values").isEqualTo(values);
    assertThat(storedEvents(state)).as("change events").isEqualTo(events);

    List<DekId> keysInUse = keysInUse();
    assertThat(ciphertextRows).as("ciphertext rows").isEqualTo(keysInUse.size());
    assertThat(Tables.valueVersionsByKey(state))
        .as("ciphertexts per key")
        .isEqualTo(
            keysInUse.stream().collect(Collectors.groupingBy(key -> key, Collectors.counting())));
  }

  long ciphertextsUnder(DekId key) {
    return Collections.frequency(keysInUse(), key);
  }

  /** The key of each ciphertext. */
  private List<DekId> keysInUse() {
    return values.values().stream()
        .flatMap(value -> value.versions().stream())
        .filter(version -> version.ciphertext().isPresent())
        .map(version -> new DekId(version.key()))
        .toList();
  }

  private static Map<ValueName, Value> storedValues(State state) {
    Map<ValueName, Value> stored = new HashMap<>();
    for (ValueTable.Listed value :
        ValueTable.listAll(state, Optional.empty(), Integer.MAX_VALUE).items()) {
      List<Version> versions = new ArrayList<>();
      for (ValueVersion version : value.history().versions()) {
        Optional<Bytes> ciphertext = ValueTable.envelope(state, value.name(), version);
        assertThat(version.destroyed()).as("destroyed").isEqualTo(ciphertext.isEmpty());
        versions.add(
            new Version(
                version.number(),
                version.revision(),
                version.storedAt(),
                version.type(),
                version.length(),
                version.deletedAt(),
                version.expiresAt(),
                version.key().value(),
                ciphertext));
      }
      stored.put(value.name(), new Value(value.history().metadata(), versions));
    }
    return stored;
  }

  private static List<Event> storedEvents(State state) {
    List<Event> stored = new ArrayList<>();
    for (ChangeTable.ChangeSet changed : ChangeTable.after(state, 0).items()) {
      assertThat(changed.values()).as("events of one revision").isNotEmpty();
      for (ChangedValue value : changed.values()) {
        stored.add(new Event(changed.revision(), value.name(), value.version(), value.deleted()));
      }
    }
    return stored;
  }
}
