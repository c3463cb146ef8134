// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KekChange.Rewrap;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyChange.Bootstrap;
import io.pawl.domain.key.KeyChange.Rotate;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.CoreRefusal;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.registry.RegistrationOutcome.Replayed;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Specifies the key ring and the writer registry. The limit on the ring's size is left out, because
 * no run comes near it.
 */
final class KeysModel {
  private record Key(
      Purpose purpose,
      WrappedDek wrapped,
      CreatedAt createdAt,
      long revision,
      Optional<ClusterId> origin) {}

  private record Slot(long key, long number) {}

  private final SortedMap<Long, Key> keys = new TreeMap<>();
  private final Map<Purpose, Long> active = new EnumMap<>(Purpose.class);
  private final Map<Slot, WriterRow> writers = new HashMap<>();
  private final List<WrappedKey> retired = new ArrayList<>();
  private long rotationPeriod;

  /** The recorded KEKs, starting with the current one. Empty until the first is recorded. */
  private final List<KekId> keks = new ArrayList<>();

  private final Set<KekId> releasedKeks = new HashSet<>();

  /** The ids of transit versions, and whether each was inherited from a backup. */
  private final Map<Long, Boolean> transitIds = new HashMap<>();

  /** The keys, ordered by id. */
  List<WrappedKey> ring() {
    return keys.entrySet().stream()
        .map(key -> new WrappedKey(new DekId(key.getKey()), key.getValue().wrapped()))
        .toList();
  }

  /** Every key that has ever been in the ring, starting with the retired ones. */
  List<WrappedKey> history() {
    return Stream.concat(retired.stream(), ring().stream()).toList();
  }

  Optional<KekId> currentKek() {
    return keks.stream().findFirst();
  }

  Optional<Long> activeKey(Purpose purpose) {
    return Optional.ofNullable(active.get(purpose));
  }

  Optional<DekId> oldRaftKey() {
    return keys.entrySet().stream()
        .filter(
            key -> key.getValue().purpose() == Purpose.RAFT && !active.containsValue(key.getKey()))
        .map(key -> new DekId(key.getKey()))
        .findFirst();
  }

  private boolean isRetired(DekId id) {
    return retired.stream().anyMatch(key -> key.id().equals(id));
  }

  Optional<Long> activeStorageKey() {
    return Optional.ofNullable(active.get(Purpose.STORAGE));
  }

  void requireActiveKey(Bytes envelope) throws Rejection {
    long key = FakeEnvelope.key(envelope);
    long expected =
        activeStorageKey().orElseThrow(() -> new Rejection(CoreRefusal.NO_ACTIVE_KEY, key));
    require(key == expected, CoreRefusal.KEY_REPLACED, key, expected);
  }

  boolean isTaken(DekId id) {
    return isRetired(id) || keys.containsKey(id.value()) || transitIds.containsKey(id.value());
  }

  void addTransitId(DekId id) throws Rejection {
    if (keys.containsKey(id.value())) {
      Coverage.record(Scenario.TRANSIT_VERSION_WITH_RING_ID);
    }
    require(!isTaken(id), CoreRefusal.KEY_ID_IN_USE, id.value());
    transitIds.put(id.value(), false);
  }

  void removeTransitId(DekId id) {
    transitIds.remove(id.value());
    if (writers.keySet().removeIf(slot -> slot.key() == id.value())) {
      Coverage.record(Scenario.WRITERS_REMOVED_WITH_VERSION);
    }
  }

  Accepted register(Registration registration) throws Rejection {
    long id = registration.dek().value();
    if (transitIds.getOrDefault(id, false)) {
      Coverage.record(Scenario.REGISTRATION_UNDER_INHERITED_VERSION);
    }
    Key key = keys.get(id);
    boolean inherited = key != null && key.origin().isPresent();
    if (inherited) {
      Coverage.record(Scenario.REGISTRATION_UNDER_INHERITED_KEY);
    }
    if (isRetired(registration.dek())) {
      Coverage.record(Scenario.REGISTRATION_UNDER_RETIRED_KEY);
    }
    boolean isOwn = key != null ? !inherited : !transitIds.getOrDefault(id, true);
    require(isOwn, CoreRefusal.WRITER_KEY_UNKNOWN, registration.node().bits(), id);
    Accepted outcome = register(registration, writers);
    Coverage.record(outcome.getClass());
    return outcome;
  }

  /** The registry dispatch. */
  private static Accepted register(Registration registration, Map<Slot, WriterRow> registry)
      throws Rejection {
    long key = registration.dek().value();
    NodeId node = registration.node();
    LocalEpoch epoch = registration.epoch();
    Incarnation incarnation = registration.incarnation();
    Slot slot = new Slot(key, node.bits() & 0xffff);

    WriterRow stored = registry.get(slot);
    if (stored == null) {
      WriterRow inserted = new WriterRow(node, epoch, epoch, incarnation);
      registry.put(slot, inserted);
      return new Inserted(inserted);
    }
    int last = stored.lastEpoch().value();
    Object[] arguments = {node.bits(), key, epoch.value(), stored.owner().bits(), last};
    require(node.equals(stored.owner()), CoreRefusal.SLOT_TAKEN, arguments);
    require(epoch.value() >= last, CoreRefusal.EPOCH_ROLLBACK, arguments);
    if (epoch.value() == last) {
      require(incarnation.equals(stored.incarnation()), CoreRefusal.WRITER_CLONED, arguments);
      return new Replayed(stored);
    }
    WriterRow advanced = new WriterRow(node, stored.firstEpoch(), epoch, incarnation);
    registry.put(slot, advanced);
    return new Advanced(advanced);
  }

  void bootstrap(Bootstrap command, long revision) throws Rejection {
    if (!keys.isEmpty()) {
      throw new Rejection(
          CoreRefusal.ALREADY_BOOTSTRAPPED,
          requireNonNull(active.get(Purpose.STORAGE)),
          requireNonNull(active.get(Purpose.RAFT)));
    }
    requireNonEmpty(command.storage());
    requireNonEmpty(command.raft());
    requireDistinct(command.raft(), List.of(command.storage()));
    registerAll(command.cohort(), List.of(command.storage().id(), command.raft().id()));
    activateBoth(command, revision);
    command.kek().ifPresent(keks::add);
  }

  void rotate(Rotate command, long revision) throws Rejection {
    WrappedKey key = command.key();

    require(!keys.isEmpty(), CoreRefusal.NOT_BOOTSTRAPPED);
    require(command.kek().equals(currentKek()), CoreRefusal.KEK_CHANGED);
    requireDistinct(key, ring());
    if (isRetired(key.id())) {
      Coverage.record(Scenario.ROTATION_TO_RETIRED_ID);
    }
    if (transitIds.containsKey(key.id().value())) {
      Coverage.record(Scenario.RING_KEY_WITH_TRANSIT_ID);
    }
    require(!isTaken(key.id()), CoreRefusal.KEY_ID_IN_USE, key.id().value());
    registerAll(List.of(command.proposer()), List.of(key.id()));
    activate(key, command.purpose(), command.createdAt(), revision);
  }

  void rotate(KeyChange.AutoRotate command, long revision) throws Rejection {
    long replacing = command.replacing().value();
    require(
        activeKey(command.rotation().purpose()).equals(Optional.of(replacing)),
        CoreRefusal.KEY_ALREADY_ROTATED,
        replacing);
    rotate(command.rotation(), revision);
  }

  void schedule(long period) {
    rotationPeriod = period;
  }

  void retire(DekId key, long ciphertexts) throws Rejection {
    if (isRetired(key)) {
      return;
    }
    long id = key.value();
    require(keys.containsKey(id), CoreRefusal.KEY_NOT_IN_RING, id);
    require(
        !activeKey(Purpose.STORAGE).equals(Optional.of(id)), CoreRefusal.STORAGE_KEY_ACTIVE, id);
    require(!activeKey(Purpose.RAFT).equals(Optional.of(id)), CoreRefusal.RAFT_KEY_ACTIVE, id);
    require(ciphertexts == 0, CoreRefusal.KEY_HAS_CIPHERTEXTS, id, ciphertexts);
    retired.add(new WrappedKey(key, requireNonNull(keys.remove(id)).wrapped()));
  }

  void changeKek(KekChange command) throws Rejection {
    if (command instanceof KekChange.Replace replace) {
      replaceKek(replace);
    } else if (command instanceof KekChange.Release release) {
      require(currentKek().equals(Optional.of(release.current())), CoreRefusal.KEK_CHANGED);
      releaseFormerKeks();
    } else {
      require(keks.isEmpty(), CoreRefusal.KEK_CHANGED);
      rewrap((Rewrap) command);
    }
  }

  private void replaceKek(KekChange.Replace command) throws Rejection {
    int age = keks.indexOf(command.to());
    require(age <= 0, CoreRefusal.KEK_CHANGED);
    rewrap(command.rewrap());
    if (age < 0) {
      Stream.of(command.from(), command.to())
          .filter(id -> !keks.contains(id))
          .forEach(id -> keks.add(0, id));
    }
  }

  private void releaseFormerKeks() {
    keks.stream().skip(1).forEach(releasedKeks::add);
  }

  private void rewrap(Rewrap command) throws Rejection {
    List<WrappedKey> rewrapped = command.keys();
    require(!keys.isEmpty(), CoreRefusal.NOT_BOOTSTRAPPED);
    List<Long> ids = rewrapped.stream().map(key -> key.id().value()).toList();
    require(
        ids.equals(List.copyOf(keys.keySet())),
        CoreRefusal.KEY_RING_CHANGED,
        ids.size(),
        keys.size());
    for (WrappedKey key : rewrapped) {
      requireNonEmpty(key);
    }
    require(
        rewrapped.stream().map(WrappedKey::wrapped).distinct().count() == ids.size(),
        CoreRefusal.REWRAP_DUPLICATE);
    keys.replaceAll(
        (id, key) -> {
          WrappedDek wrapped = rewrapped.get(ids.indexOf(id)).wrapped();
          return new Key(key.purpose(), wrapped, key.createdAt(), key.revision(), key.origin());
        });
  }

  /** Marks all keys as inherited from a backup, and activates the new cluster's own. */
  void inherit(Bootstrap newKeys, ClusterId origin, long revision) {
    keys.replaceAll(
        (id, key) ->
            new Key(
                key.purpose(),
                key.wrapped(),
                key.createdAt(),
                key.revision(),
                Optional.of(origin)));
    transitIds.replaceAll((id, inherited) -> true);
    activateBoth(newKeys, revision);
    releaseFormerKeks();
  }

  private static void requireNonEmpty(WrappedKey key) throws Rejection {
    require(!key.wrapped().bytes().isEmpty(), CoreRefusal.KEY_EMPTY, key.id().value());
  }

  private static void requireDistinct(WrappedKey key, List<WrappedKey> others) throws Rejection {
    long id = key.id().value();
    for (WrappedKey other : others) {
      require(id != other.id().value(), CoreRefusal.KEY_ID_IN_USE, id);
    }
    for (WrappedKey other : others) {
      require(
          !key.wrapped().equals(other.wrapped()),
          CoreRefusal.KEY_BYTES_IN_USE,
          id,
          other.id().value());
    }
  }

  /** Registers all writers or none. The keys are new, so they have no rows yet. */
  private void registerAll(List<Registration> cohort, List<DekId> newKeys) throws Rejection {
    Map<Slot, WriterRow> added = new HashMap<>();
    for (Registration writer : cohort) {
      require(
          newKeys.contains(writer.dek()),
          CoreRefusal.WRITER_KEY_NOT_ADDED,
          writer.node().bits(),
          writer.dek().value());
      register(writer, added);
    }
    writers.putAll(added);
  }

  private void activateBoth(Bootstrap command, long revision) {
    activate(command.storage(), Purpose.STORAGE, command.createdAt(), revision);
    activate(command.raft(), Purpose.RAFT, command.createdAt(), revision);
  }

  private void activate(WrappedKey key, Purpose purpose, CreatedAt createdAt, long revision) {
    long id = key.id().value();
    keys.put(id, new Key(purpose, key.wrapped(), createdAt, revision, Optional.empty()));
    active.put(purpose, id);
  }

  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    Map<Long, Key> storedKeys = new TreeMap<>();
    Map<Purpose, Long> storedActive = new EnumMap<>(Purpose.class);
    Optional<KeyRing> ring = KeyTable.ring(state);
    for (RingKey key : ring.map(KeyRing::keys).orElse(List.of())) {
      long id = key.id().value();
      storedKeys.put(
          id, new Key(key.purpose(), key.wrapped(), key.createdAt(), key.revision(), key.origin()));
      storedActive.put(key.purpose(), ring.orElseThrow().active(key.purpose()).id().value());
    }
    assertThat(storedKeys).as("keys").isEqualTo(keys);
    assertThat(storedActive).as("active keys").isEqualTo(active);
    Optional<KekHistory> history = ring.flatMap(KeyRing::kek);
    assertThat(history.map(KekHistory::current)).as("current KEK").isEqualTo(currentKek());
    assertThat(history.map(KekHistory::former).orElse(List.of()))
        .as("former KEKs")
        .isEqualTo(keks.stream().skip(1).toList());
    assertThat(history.map(KekHistory::released).orElse(List.of()))
        .as("released KEKs")
        .containsExactlyInAnyOrderElementsOf(releasedKeks);
    assertThat(KeyTable.rotationPeriod(state)).as("rotation period").isEqualTo(rotationPeriod);
    assertThat(Tables.rows(rows, "!retired|")).as("retired keys").hasSameSizeAs(retired);
    verifyWriters(state);
    assertThat(Tables.rows(rows, "!encryption|writers|")).as("writer rows").hasSameSizeAs(writers);
    assertThat(Tables.rows(rows, "!writers|").size())
        .as("summaries")
        .isEqualTo(writers.keySet().stream().map(Slot::key).distinct().count());
  }

  private void verifyWriters(State state) {
    Map<Slot, WriterRow> storedWriters = new HashMap<>();
    Set<Long> ringIds = history().stream().map(key -> key.id().value()).collect(toSet());
    for (long id : Sets.union(ringIds, transitIds.keySet())) {
      List<StoredRow> rows = WriterTable.list(state, new DekId(id), Optional.empty()).items();
      int highestEpoch = rows.stream().mapToInt(it -> it.row().lastEpoch().value()).max().orElse(0);
      assertThat(WriterTable.summary(state, new DekId(id)))
          .isEqualTo(new WriterTable.Summary(rows.size(), highestEpoch));
      for (StoredRow stored : rows) {
        storedWriters.put(new Slot(id, stored.key().slot().value()), stored.row());
      }
    }
    assertThat(storedWriters).as("writers").isEqualTo(writers);
  }
}
