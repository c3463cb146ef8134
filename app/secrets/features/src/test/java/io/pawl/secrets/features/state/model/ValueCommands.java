// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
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
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.state.model.ValuesModel.Version;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates writes. */
final class ValueCommands {

  /** A template for something that depends on a value's name. */
  private interface ForValue<T> {
    T resolve(Model model, ValueName name);
  }

  private record NamedChange(String name, ForValue<ValueChange> change) {}

  private ValueCommands() {}

  static Arbitrary<Template<Command>> writes() {
    Arbitrary<NamedChange> change =
        named(
            frequencyOf(
                Tuple.of(14, puts()),
                Tuple.of(2, deletes()),
                Tuple.of(2, configurations()),
                Tuple.of(3, marks()),
                Tuple.of(3, reencryptions())));
    Arbitrary<List<NamedChange>> changes =
        frequencyOf(
            Tuple.of(5, change.map(List::of)),
            Tuple.of(2, change.list().ofMinSize(2).ofMaxSize(3)),
            Tuple.of(1, named(undos()).map(List::of)));
    // Timestamps come from several members' clocks, so they need not increase.
    return combine(Arbitraries.longs().between(1, 99), mounts(), defaults(), changes)
        .as(ValueCommands::write);
  }

  private static Arbitrary<Template<Long>> mounts() {
    Template<Long> latest = model -> model.mounts.get("a/").map(Mount::id).orElse(1L);
    return frequency(Tuple.of(6, Template.constant(0L)), Tuple.of(1, latest));
  }

  private static Arbitrary<ValueSettings> defaults() {
    return frequency(
        Tuple.of(16, ValueSettings.UNSET),
        Tuple.of(1, new ValueSettings(3, false, 0)),
        Tuple.of(1, new ValueSettings(0, true, 0)),
        Tuple.of(2, new ValueSettings(0, false, 20)));
  }

  private static Arbitrary<Permitted> permissions() {
    return frequency(
        Tuple.of(10, Permitted.BOTH),
        Tuple.of(1, new Permitted(true, false)),
        Tuple.of(1, new Permitted(false, true)));
  }

  private static Arbitrary<ForValue<ValueChange>> configurations() {
    Arbitrary<ValueSettings.Update> settings =
        combine(
                Arbitraries.of(0L, 2L, 11L).optional(0.5),
                Arbitraries.of(false, true).optional(0.5),
                Arbitraries.of(0L, 10L, 40L).optional(0.5))
            .as(ValueSettings.Update::new);
    Arbitrary<Optional<SortedMap<String, String>>> custom =
        combine(Arbitraries.of("k", "l"), Arbitraries.of("", "v"))
            .<SortedMap<String, String>>as(ImmutableSortedMap::of)
            .optional(0.7);
    return combine(permissions(), Arbitraries.of(false, true), settings, custom)
        .as(
            (permitted, prefersPatch, changed, entries) -> {
              // Only a patch can remove an entry.
              boolean isPatch =
                  prefersPatch || entries.filter(map -> map.containsValue("")).isPresent();
              return (model, name) ->
                  new Configure(
                      name, permitted, new ValueMetadata.Update(isPatch, changed, entries));
            });
  }

  private static Template<Command> write(
      long time, Template<Long> mount, ValueSettings defaults, List<NamedChange> changes) {
    return model -> {
      // A write may reseal a value any number of times, but change it only once.
      Set<ValueName> changed = new HashSet<>();
      List<ValueChange> valid = new ArrayList<>();
      for (NamedChange named : changes) {
        ValueName name = new ValueName(mount.resolve(model), named.name());
        ValueChange change = named.change().resolve(model, name);
        if (change instanceof Reencrypt || changed.add(name)) {
          valid.add(change);
        }
      }
      return new Write(time, defaults, valid);
    };
  }

  /** One name is hot, so that its history overflows, and is a prefix of another. */
  private static Arbitrary<NamedChange> named(Arbitrary<ForValue<ValueChange>> changes) {
    Arbitrary<String> names = frequency(Tuple.of(4, "a"), Tuple.of(1, "a/b"), Tuple.of(1, "é"));
    return combine(names, changes).as(NamedChange::new);
  }

  private static Arbitrary<ForValue<ValueChange>> puts() {
    return combine(
            permissions(),
            conditions(),
            Arbitraries.of("", "text/plain"),
            KeyCommands.keyIds(),
            Arbitraries.of(0, 1, 20))
        .as(
            (permitted, condition, type, key, length) ->
                (model, name) ->
                    new Put(
                        name,
                        permitted,
                        condition.resolve(model, name),
                        type,
                        FakeEnvelope.of(key.resolve(model), model.revision(), length)));
  }

  private static Arbitrary<ForValue<ValueChange>> deletes() {
    return combine(conditions(), frequency(Tuple.of(2, false), Tuple.of(1, true)))
        .as(
            (condition, withHistory) ->
                (model, name) -> new Delete(name, condition.resolve(model, name), withHistory));
  }

  private static Arbitrary<ForValue<ValueChange>> undos() {
    return conditions()
        .map(condition -> (model, name) -> new Undo(name, condition.resolve(model, name)));
  }

  private static Arbitrary<ForValue<ValueChange>> marks() {
    return combine(Arbitraries.of(MarkKind.class), ages().list().ofMaxSize(3))
        .as(
            (kind, ages) ->
                (model, name) ->
                    new Mark(name, kind, Lists.transform(ages, age -> number(model, name, age))));
  }

  private static Arbitrary<ForValue<ValueChange>> reencryptions() {
    return combine(ages(), KeyCommands.keyIds(), frequency(Tuple.of(5, false), Tuple.of(1, true)))
        .as(ValueCommands::reencrypt);
  }

  private static ForValue<ValueChange> reencrypt(int age, Template<DekId> key, boolean stale) {
    return (model, name) -> {
      long number = number(model, name, age);
      Optional<Version> version =
          model.values.versions(name).stream().filter(each -> each.number() == number).findAny();
      long revision = version.map(Version::revision).orElse(1L) - (stale ? 1 : 0);
      int length = version.map(Version::length).orElse(0);
      return new Reencrypt(
          name, number, revision, FakeEnvelope.of(key.resolve(model), model.revision(), length));
    };
  }

  /** Distances from the newest version. 9 is the oldest that is retained. */
  private static Arbitrary<Integer> ages() {
    return Arbitraries.of(0, 1, 2, 4, 9, 10);
  }

  private static long number(Model model, ValueName name, int age) {
    long newest = model.values.versions(name).stream().mapToLong(Version::number).max().orElse(0);
    return Math.max(1, newest - age);
  }

  private static Arbitrary<ForValue<Condition>> conditions() {
    ForValue<Condition> none = (model, name) -> Condition.NONE;
    ForValue<Condition> absent = (model, name) -> Condition.ABSENT;
    return frequency(
        Tuple.of(6, none),
        Tuple.of(3, etagPlus(0)),
        Tuple.of(1, absent),
        Tuple.of(1, etagPlus(1)),
        Tuple.of(1, etagPlus(-1)));
  }

  private static ForValue<Condition> etagPlus(int offset) {
    return (model, name) -> new Condition(ValuesModel.etag(model.values.versions(name)) + offset);
  }
}
