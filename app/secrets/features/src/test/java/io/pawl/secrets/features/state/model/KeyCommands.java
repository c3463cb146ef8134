// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KekChange.Rewrap;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyChange.Bootstrap;
import io.pawl.domain.key.KeyChange.Rotate;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates registrations and changes to the key ring. */
final class KeyCommands {
  private static final CreatedAt NOW = new CreatedAt(5);

  /** The active storage key, or an unknown key before the bootstrap. */
  static final Template<DekId> ACTIVE_KEY =
      model -> model.keys.activeStorageKey().map(DekId::new).orElse(newKey(model, 1).id());

  /** What is wrong with a key in a command. */
  private enum Defect {
    NONE,
    DUPLICATE_ID,
    DUPLICATE_BYTES,
    NO_BYTES;

    WrappedKey applyTo(WrappedKey key, WrappedKey other) {
      return switch (this) {
        case NONE -> key;
        case DUPLICATE_ID -> new WrappedKey(other.id(), key.wrapped());
        case DUPLICATE_BYTES -> new WrappedKey(key.id(), other.wrapped());
        case NO_BYTES -> new WrappedKey(key.id(), WrappedDek.EMPTY);
      };
    }
  }

  private KeyCommands() {}

  /** Usually the active storage key, sometimes an older key, and rarely an unknown one. */
  static Arbitrary<Template<DekId>> keyIds() {
    Arbitrary<Template<DekId>> older =
        Arbitraries.of(0, 1, 2).map(index -> model -> existingKey(model, index).id());
    Template<DekId> unknown = model -> newKey(model, 1).id();
    return frequencyOf(
        Tuple.of(16, Arbitraries.just(ACTIVE_KEY)),
        Tuple.of(3, older),
        Tuple.of(1, Arbitraries.just(unknown)));
  }

  static Arbitrary<Template<Command>> registrations() {
    return registrations(keyIds());
  }

  static Arbitrary<Template<Command>> registrations(Arbitrary<Template<DekId>> keyIds) {
    return writers(keyIds).map(registration -> model -> new Register(registration.resolve(model)));
  }

  /** The registration of a node that has not registered before. */
  static Register registration(DekId key, Model model) {
    NodeId node = new NodeId(0x100L + model.history().size());
    return new Register(new Registration(key, node, new LocalEpoch(0), new Incarnation(1, 1)));
  }

  static Arbitrary<Template<Command>> bootstraps() {
    return combine(
            defects(),
            Arbitraries.of(false, true),
            newWriters().list().ofMaxSize(2),
            Arbitraries.of(ClusterVersion.MINIMUM, ClusterVersion.SUPPORTED))
        .as(KeyCommands::bootstrap);
  }

  private static Template<Command> bootstrap(
      Defect defect,
      boolean inStorage,
      List<Template<Registration>> cohort,
      ClusterVersion version) {
    return model -> {
      WrappedKey storage = newKey(model, 1);
      WrappedKey raft = newKey(model, 2);
      return new Bootstrap(
          NOW,
          inStorage ? defect.applyTo(storage, raft) : storage,
          inStorage ? raft : defect.applyTo(raft, storage),
          Template.resolveAll(cohort, model),
          version,
          Optional.empty());
    };
  }

  /** The first keys of a cluster, which may be initialized from a backup. */
  static Bootstrap validBootstrap(Model model) {
    return new Bootstrap(
        NOW,
        newKey(model, 1),
        newKey(model, 2),
        List.of(),
        ClusterVersion.MINIMUM,
        Optional.empty());
  }

  static Arbitrary<Template<Command>> rotations() {
    // A rotation cannot be built without the key's bytes.
    return combine(
            Arbitraries.of(Purpose.class),
            defects().filter(it -> it != Defect.NO_BYTES),
            newWriters())
        .as(KeyCommands::rotation);
  }

  private static Template<Command> rotation(
      Purpose purpose, Defect defect, Template<Registration> proposer) {
    return model -> {
      WrappedKey key = defect.applyTo(newKey(model, 1), existingKey(model, 1));
      return new Rotate(NOW, purpose, key, proposer.resolve(model), model.keys.currentKek());
    };
  }

  /** A rotation that succeeds unless the id is taken. */
  static Template<Command> storageRotation(Template<DekId> id) {
    return model -> {
      WrappedKey key = wrap(id.resolve(model), model);
      Registration proposer = registration(key.id(), model).registration();
      return new Rotate(NOW, Purpose.STORAGE, key, proposer, model.keys.currentKek());
    };
  }

  /** Usually replaces the active key, as a leader does unless it has lost a race. */
  static Arbitrary<Template<Command>> automaticRotations() {
    return combine(rotations(), frequency(Tuple.of(3, false), Tuple.of(1, true)))
        .as(
            (template, isLate) ->
                model -> {
                  Rotate rotation = (Rotate) template.resolve(model);
                  DekId replacing =
                      model
                          .keys
                          .activeKey(rotation.purpose())
                          .filter(id -> !isLate)
                          .map(DekId::new)
                          .orElse(existingKey(model, 0).id());
                  return new KeyChange.AutoRotate(replacing, rotation);
                });
  }

  static Arbitrary<Template<Command>> schedules() {
    return Arbitraries.of(0L, 3_600_000L)
        .map(period -> Template.constant(new KeyChange.ScheduleRotation(period)));
  }

  static Arbitrary<Template<Command>> retirements() {
    Arbitrary<Template<DekId>> any =
        Arbitraries.integers().between(0, 9).map(index -> model -> existingKey(model, index).id());
    return frequencyOf(Tuple.of(3, any), Tuple.of(1, keyIds()))
        .map(key -> model -> new KeyChange.Retire(key.resolve(model)));
  }

  /** Replaces and retires the raft key, and then tries to use its id again. */
  static List<Template<Command>> retirement() {
    Template<Command> rotation =
        rotation(Purpose.RAFT, Defect.NONE, model -> firstWriter(newKey(model, 1)));
    Template<Command> retirement =
        model -> new KeyChange.Retire(model.keys.oldRaftKey().orElse(newKey(model, 1).id()));
    Template<Command> registration = model -> new Register(firstWriter(existingKey(model, 0)));
    Template<Command> reuse =
        model -> {
          WrappedKey key = wrap(existingKey(model, 0).id(), model);
          return new Rotate(NOW, Purpose.RAFT, key, firstWriter(key), model.keys.currentKek());
        };
    return List.of(rotation, retirement, registration, reuse);
  }

  private static Registration firstWriter(WrappedKey key) {
    return new Registration(key.id(), new NodeId(1), new LocalEpoch(0), new Incarnation(1, 1));
  }

  static Arbitrary<Template<Command>> rewraps() {
    return combine(defects(), frequency(Tuple.of(5, false), Tuple.of(1, true)))
        .as(KeyCommands::rewrap);
  }

  /** Uses few KEKs, so that a replacement often names the current one or a former one. */
  static Arbitrary<Template<Command>> kekChanges() {
    Arbitrary<KekId> keks = Arbitraries.of(1, 2, 3).map(KekId::new);
    Arbitrary<Template<Command>> replacements =
        combine(keks, keks, rewraps())
            .as(
                (from, to, rewrap) ->
                    model -> new KekChange.Replace(from, to, (Rewrap) rewrap.resolve(model)));
    Arbitrary<Template<Command>> releases =
        keks.map(kek -> Template.constant(new KekChange.Release(kek)));
    return frequencyOf(Tuple.of(2, replacements), Tuple.of(1, releases));
  }

  private static Template<Command> rewrap(Defect defect, boolean withUnknownKey) {
    return model -> {
      List<WrappedKey> keys = new ArrayList<>();
      model.keys.ring().forEach(key -> keys.add(wrap(key.id(), model)));
      while (keys.size() < 2) {
        keys.add(newKey(model, keys.size() + 1));
      }
      if (withUnknownKey) {
        keys.add(newKey(model, 1));
      }
      keys.set(1, defect.applyTo(keys.get(1), keys.get(0)));
      return new Rewrap(NOW, keys);
    };
  }

  private static Arbitrary<Defect> defects() {
    return frequency(
        Tuple.of(4, Defect.NONE),
        Tuple.of(1, Defect.DUPLICATE_ID),
        Tuple.of(1, Defect.DUPLICATE_BYTES),
        Tuple.of(1, Defect.NO_BYTES));
  }

  /** Writers that usually register under the first key that their command adds. */
  private static Arbitrary<Template<Registration>> newWriters() {
    Arbitrary<Template<DekId>> keyIds =
        frequency(Tuple.of(6, 1), Tuple.of(1, 2), Tuple.of(1, 3))
            .map(ordinal -> model -> newKey(model, ordinal).id());
    return writers(keyIds);
  }

  /**
   * Few nodes and epochs, so that registrations conflict. The last node collides with the first.
   */
  private static Arbitrary<Template<Registration>> writers(Arbitrary<Template<DekId>> keyIds) {
    Arbitrary<NodeId> nodes =
        frequency(Tuple.of(6, 0x1_0001L), Tuple.of(1, 0x1_ffffL), Tuple.of(1, 0xffffL << 48 | 1))
            .map(NodeId::new);
    Arbitrary<LocalEpoch> epochs =
        frequency(Tuple.of(3, 0), Tuple.of(6, 1), Tuple.of(3, 2), Tuple.of(1, 0xffff))
            .map(LocalEpoch::new);
    return combine(keyIds, nodes, epochs, incarnations())
        .as(
            (key, node, epoch, incarnation) ->
                model -> new Registration(key.resolve(model), node, epoch, incarnation));
  }

  private static Arbitrary<Incarnation> incarnations() {
    return frequency(
        Tuple.of(4, new Incarnation(1, 1)),
        Tuple.of(1, new Incarnation(1, 2)),
        Tuple.of(1, new Incarnation(2, 1)));
  }

  /** A key that is or was in the ring, or an arbitrary key before the bootstrap. */
  private static WrappedKey existingKey(Model model, int index) {
    List<WrappedKey> keys = model.keys.history();
    return keys.isEmpty() ? newKey(model, 2) : keys.get(index % keys.size());
  }

  /** The n-th unused key. An odd multiplier scatters the ids over 32 bits without repeating one. */
  private static WrappedKey newKey(Model model, int n) {
    long ordinal = (long) model.keys.history().size() + n;
    return wrap(new DekId((ordinal * 0x9e37_79b1L) & 0xffff_ffffL), model);
  }

  private static WrappedKey wrap(DekId id, Model model) {
    return new WrappedKey(id, new WrappedDek(Bytes.utf8(id.value() + "@" + model.revision())));
  }
}
