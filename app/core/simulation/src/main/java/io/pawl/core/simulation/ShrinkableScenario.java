// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/// A generated scenario, and the smaller ones that jqwik tries after a failure.
///
/// Shrinking it as plain lists would stop early. Removing even an irrelevant step changes every
/// later delay, which often hides the bug. Each removal is therefore tried with several seeds.
record ShrinkableScenario<A>(Seed seed, List<Step<A>> steps) implements Shrinkable<Scenario<A>> {
  private static final int MAX_STEPS = 20;
  private static final int MAX_INCIDENTS_PER_STEP = 2;

  /// In a calm scenario, only one step in this many may have incidents.
  private static final int CALM_INTERVAL = 8;

  /// A [Scenario.Step] whose parts can shrink.
  record Step<A>(List<Shrinkable<Incident>> incidents, Shrinkable<A> action) {
    Scenario.Step<A> value() {
      return new Scenario.Step<>(Lists.transform(incidents, Shrinkable::value), action.value());
    }

    Step<A> withIncidents(List<Shrinkable<Incident>> others) {
      return new Step<>(others, action);
    }

    Stream<Step<A>> withFewerIncidents() {
      return removals(incidents).map(this::withIncidents);
    }

    Stream<Step<A>> withSimplerValues() {
      return Stream.concat(
          replacements(incidents, Shrinkable::shrink).map(this::withIncidents),
          action.shrink().map(simpler -> new Step<>(incidents, simpler)));
    }
  }

  /// Half of the scenarios are calm, because many bugs need several calls that succeed.
  static <A> RandomGenerator<Scenario<A>> generator(
      RandomGenerator<A> actions, RandomGenerator<Incident> incidents) {
    return random -> {
      boolean isCalm = random.nextBoolean();
      List<Step<A>> steps = new ArrayList<>();
      // Prefer long scenarios, because starting and checking a cluster costs as much as many steps.
      int firstDraw = random.nextInt(MAX_STEPS);
      int secondDraw = random.nextInt(MAX_STEPS);
      int length = 1 + Math.max(firstDraw, secondDraw);
      while (steps.size() < length) {
        boolean isSpared = isCalm && random.nextInt(CALM_INTERVAL) > 0;
        int count = isSpared ? 0 : random.nextInt(MAX_INCIDENTS_PER_STEP + 1);
        steps.add(new Step<>(incidents.stream(random).limit(count).toList(), actions.next(random)));
      }
      return new ShrinkableScenario<>(new Seed(random.nextLong()), steps);
    };
  }

  @Override
  public Scenario<A> value() {
    return new Scenario<>(seed.value(), Lists.transform(steps, Step::value));
  }

  /// Tries the largest gains first, because jqwik shrinks for only ten seconds by default.
  @Override
  public Stream<Shrinkable<Scenario<A>>> shrink() {
    return Streams.concat(
        seed.withFewerTraits().map(simpler -> new ShrinkableScenario<>(simpler, steps)),
        shorterWith(seed),
        Schedule.alternativesTo(seed).flatMap(this::shorterWith),
        replacements(steps, Step::withSimplerValues)
            .map(simpler -> new ShrinkableScenario<>(seed, simpler)));
  }

  /// Returns scenarios with this seed that lack all incidents, some steps, or some incidents.
  private Stream<Shrinkable<Scenario<A>>> shorterWith(Seed otherSeed) {
    List<Step<A>> withoutIncidents =
        steps.stream().map(step -> step.withIncidents(List.of())).toList();
    return Streams.concat(
            Stream.of(withoutIncidents).filter(_ -> !incidents().isEmpty()),
            removals(steps).filter(rest -> !rest.isEmpty()),
            replacements(steps, Step::withFewerIncidents))
        .map(shorter -> new ShrinkableScenario<>(otherSeed, shorter));
  }

  @Override
  public ShrinkingDistance distance() {
    return ShrinkingDistance.of(steps.size(), seed.traits())
        .append(ShrinkingDistance.forCollection(incidents()))
        .append(ShrinkingDistance.forCollection(Lists.transform(steps, Step::action)));
  }

  private List<Shrinkable<Incident>> incidents() {
    return steps.stream().flatMap(step -> step.incidents().stream()).toList();
  }

  /// Returns the list without each of its halves, then without each quarter, and so on.
  private static <T> Stream<List<T>> removals(List<T> list) {
    Stream.Builder<List<T>> results = Stream.builder();
    for (int length = Math.max(1, list.size() / 2); length > 0; length /= 2) {
      for (int end = list.size(); end >= length; end -= length) {
        List<T> rest = new ArrayList<>(list);
        rest.subList(end - length, end).clear();
        results.add(rest);
      }
    }
    return results.build();
  }

  /// Returns the lists in which one element is replaced with one of its alternatives.
  private static <T> Stream<List<T>> replacements(
      List<T> list, Function<T, Stream<T>> alternatives) {
    return IntStream.range(0, list.size())
        .boxed()
        .flatMap(index -> alternatives.apply(list.get(index)).map(it -> replace(list, index, it)));
  }

  private static <T> List<T> replace(List<T> list, int index, T element) {
    List<T> copy = new ArrayList<>(list);
    copy.set(index, element);
    return copy;
  }
}
