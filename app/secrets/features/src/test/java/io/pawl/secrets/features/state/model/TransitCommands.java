// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Arbitraries.just;
import static net.jqwik.api.Combinators.combine;

import com.google.common.collect.Lists;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.features.transit.state.TransitVersion;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates changes to transit keys, and the other commands that concern their versions. */
final class TransitCommands {
  private static final Mount MOUNT =
      new Mount("transit/", 0, TransitSlice.TYPE, Mount.Settings.UNSET);
  private static final long HOUR = 3_600_000;

  /** The lowest unused id, so that the id of a destroyed version soon belongs to another one. */
  private static final Template<DekId> UNUSED_ID =
      model ->
          LongStream.iterate(1, id -> id + 1)
              .mapToObj(DekId::new)
              .filter(id -> !model.keys.isTaken(id))
              .findFirst()
              .orElseThrow();

  private static final Template<KeyMaterial> VALID = material(UNUSED_ID, KeyCommands.ACTIVE_KEY);

  private TransitCommands() {}

  /** A command about a key of the mount. */
  private interface Action {
    Command on(TransitName key, Model model);
  }

  static Arbitrary<Template<Command>> changes() {
    Arbitrary<Template<DekId>> lowIds =
        Arbitraries.of(1L, 1L, 2L, 3L, 4L).map(id -> Template.constant(new DekId(id)));
    Arbitrary<Template<DekId>> ids =
        frequencyOf(
            Tuple.of(8, just(UNUSED_ID)),
            Tuple.of(1, lowIds),
            Tuple.of(2, just(KeyCommands.ACTIVE_KEY)));
    Arbitrary<Template<KeyMaterial>> materials =
        combine(ids, KeyCommands.keyIds()).as(TransitCommands::material);
    Arbitrary<Integer> indexes = Arbitraries.of(0, 1, 2);
    Arbitrary<Template<Command>> others =
        frequencyOf(
            Tuple.of(4, KeyCommands.registrations(lowIds)),
            Tuple.of(1, lowIds.map(KeyCommands::storageRotation)),
            Tuple.of(1, just(KeyCommands.storageRotation(UNUSED_ID))));
    Arbitrary<Action> actions =
        frequencyOf(
            Tuple.of(2, combine(Arbitraries.of(0L, HOUR), materials).as(TransitCommands::create)),
            Tuple.of(6, combine(indexes.optional(0.4), materials).as(TransitCommands::rotate)),
            Tuple.of(7, updates().map(TransitCommands::configure)),
            Tuple.of(2, just(delete())),
            Tuple.of(
                4, combine(indexes, indexes, KeyCommands.keyIds()).as(TransitCommands::reencrypt)),
            Tuple.of(8, others.map(command -> (key, model) -> command.resolve(model))));
    // One name is a prefix of the other.
    return combine(
            actions,
            frequency(Tuple.of(4, "k"), Tuple.of(1, "k.2")),
            frequency(Tuple.of(4, true), Tuple.of(1, false)))
        .as((action, name, create) -> inMount(name, create ? orCreate(action) : action));
  }

  /** Gives a key a writer and then a new version with another, as the members do. */
  static List<Template<Command>> use() {
    Action register =
        (key, model) -> KeyCommands.registration(id(model.transit.latest(key)), model);
    Action create = create(0, VALID);
    return Stream.of(create, create, create, register, rotate(Optional.of(0), VALID), register)
        .map(action -> inMount("k", action))
        .toList();
  }

  /** Removes the mount, and sweeps its first row, then its last one, and then the rest. */
  static List<Template<Command>> removal() {
    return List.of(
        Template.constant(new MountChange.Remove(MOUNT.path())),
        sweep(rows -> rows.stream().limit(1).toList()),
        sweep(rows -> Lists.reverse(rows).stream().limit(1).toList()),
        sweep(rows -> rows),
        sweep(rows -> rows));
  }

  private static Template<Command> sweep(UnaryOperator<List<Bytes>> selection) {
    return model -> {
      long mount = model.mounts.lastUnswept().orElse(0L);
      return new MountChange.Sweep(mount, selection.apply(model.transit.keysOf(mount).toList()));
    };
  }

  /** Sets up the cluster's keys or the mount instead, if they are missing. */
  private static Template<Command> inMount(String name, Action action) {
    return model ->
        model.keys.ring().isEmpty()
            ? KeyCommands.validBootstrap(model)
            : model
                .mounts
                .get(MOUNT.path())
                .map(mount -> action.on(new TransitName(mount.id(), name), model))
                .orElse(new MountChange.Add(MOUNT));
  }

  private static Action orCreate(Action action) {
    return (key, model) ->
        (model.transit.latest(key).isPresent() ? action : create(0, VALID)).on(key, model);
  }

  private static Action create(long period, Template<KeyMaterial> material) {
    return (key, model) -> new TransitChange.Create(key, period, material.resolve(model));
  }

  /** Expects the version of this age to be the latest, which is true only for 0. */
  private static Action rotate(Optional<Integer> replacedAge, Template<KeyMaterial> material) {
    return (key, model) -> {
      Optional<DekId> replacing = replacedAge.map(age -> id(version(key, age, model)));
      return new TransitChange.Rotate(key, replacing, material.resolve(model));
    };
  }

  /** Either sets all minimum versions to the latest one, or any of them to a small number. */
  private static Arbitrary<Update> updates() {
    Arbitrary<Optional<Long>> numbers = Arbitraries.of(0L, 1L, 2L, 3L).optional(0.4);
    Arbitrary<Optional<Boolean>> deletions =
        frequency(Tuple.of(3, true), Tuple.of(1, false)).optional(0.7);
    Arbitrary<Optional<Long>> periods = Arbitraries.of(0L, HOUR).optional(0.3);
    return Arbitraries.oneOf(
        combine(numbers, numbers, numbers, deletions, periods)
            .as(TransitKey.Update::new)
            .<Update>map(update -> latest -> update),
        combine(deletions, periods)
            .<Update>as(
                (deletion, period) ->
                    latest -> new TransitKey.Update(latest, latest, latest, deletion, period)));
  }

  private interface Update {
    TransitKey.Update given(Optional<Long> latestVersion);
  }

  private static Action configure(Update update) {
    return (key, model) -> {
      Optional<Long> latest = model.transit.latest(key).map(TransitVersion::number);
      return new TransitChange.Configure(key, update.given(latest));
    };
  }

  private static Action delete() {
    return (key, model) -> new TransitChange.Delete(key);
  }

  /** Takes the number from one version and the id from another, which is often the same. */
  private static Action reencrypt(int ageOfNumber, int ageOfId, Template<DekId> storageKey) {
    return (key, model) -> {
      long number = version(key, ageOfNumber, model).map(TransitVersion::number).orElse(1L);
      DekId id = id(version(key, ageOfId, model));
      KeyMaterial material = material(Template.constant(id), storageKey).resolve(model);
      return new TransitChange.Reencrypt(key, number, material);
    };
  }

  /** The version that was followed by this many others, or the oldest one. */
  private static Optional<TransitVersion> version(TransitName key, int age, Model model) {
    return Lists.reverse(model.transit.versions(key)).stream()
        .limit(age + 1L)
        .reduce((newer, older) -> older);
  }

  private static DekId id(Optional<TransitVersion> version) {
    return version.map(TransitVersion::id).orElse(new DekId(1));
  }

  private static Template<KeyMaterial> material(Template<DekId> id, Template<DekId> storageKey) {
    return model ->
        new KeyMaterial(
            id.resolve(model),
            model.revision(),
            FakeEnvelope.of(storageKey.resolve(model), model.revision(), SecretBytes.LENGTH));
  }
}
