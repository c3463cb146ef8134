// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.Ledger.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A caller can learn of its commit after later callers have learned of theirs.
/// [ApplicationBugsProperties] measures how often that exposes a bug.
final class PausesTest {
  private static final int CALLS = 8;

  /// Like every multiple of four, it rarely waits for an acknowledgment, which would prevent a
  /// pause.
  private static final long SEED_WITH_PAUSES =
      LongStream.iterate(0, seed -> seed + 4)
          .filter(seed -> new Seed(seed).pausesCallers())
          .findFirst()
          .orElseThrow();

  /// @param returned the number of each commit, in the order in which their callers returned
  private record Story(List<Integer> returned, List<String> timeline) {}

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_paused_caller_is_overtaken_and_a_seed_replays_that(boolean isBlocking) {
    Story story = storyOf(SEED_WITH_PAUSES, isBlocking);

    assertThat(story.returned())
        .hasSize(CALLS)
        .isNotEqualTo(story.returned().stream().sorted().toList());
    assertThat(story.timeline())
        .anyMatch(it -> it.endsWith("is about to return, but its thread is paused"))
        .anyMatch(it -> it.matches(".* resumes after #\\d call changed \\w+\\[key]"));
    assertThat(storyOf(SEED_WITH_PAUSES, isBlocking)).isEqualTo(story);
  }

  @Test
  void pauses_also_replay_among_incidents() {
    Scenario<String> scenario =
        new Scenario<>(
            SEED_WITH_PAUSES,
            Stream.of(Incident.Kind.values())
                .map(kind -> new Incident(kind, 1, Duration.ofMillis(100)))
                .map(incident -> new Scenario.Step<>(List.of(incident), "append"))
                .toList());

    assertThat(timelineOf(scenario))
        .anyMatch(it -> it.contains("paused"))
        .isEqualTo(timelineOf(scenario));
  }

  private static List<String> timelineOf(Scenario<String> scenario) {
    List<String> timeline = new ArrayList<>();
    Simulation.of(3)
        .run(
            scenario,
            (db, _) -> db.transact(PausesTest::append),
            (cluster, _) -> timeline.addAll(cluster.timeline()));
    return timeline;
  }

  @Test
  void the_seed_0_pauses_nobody() {
    assertThat(storyOf(0, true).returned()).hasSize(CALLS).isSorted();
  }

  @Test
  void the_setup_and_the_checks_are_never_paused() {
    List<String> timeline = new ArrayList<>();

    Simulation.of(1)
        .setUp(db -> IntStream.range(0, CALLS).forEach(_ -> db.transact(PausesTest::append)))
        .onceSettled(cluster -> {
          IntStream.range(0, CALLS).forEach(_ -> cluster.database().transact(PausesTest::append));
          timeline.addAll(cluster.timeline());
        })
        .drive(scenarioOf(SEED_WITH_PAUSES), (_, _) -> {});

    assertThat(timeline).noneMatch(it -> it.contains("paused"));
  }

  private static Story storyOf(long seed, boolean isBlocking) {
    Story story = new Story(new ArrayList<>(), new ArrayList<>());
    Simulation.of(1)
        .onceSettled(cluster -> story.timeline().addAll(cluster.timeline()))
        .drive(
            scenarioOf(seed),
            (cluster, _) -> {
              for (int call = 0; call < CALLS; call++) {
                cluster.startAsync(db ->
                    (isBlocking
                            ? CompletableFuture.completedFuture(db.transact(PausesTest::append))
                            : db.async().transact(PausesTest::append))
                        .thenAccept(story.returned()::add));
                cluster.await(cluster.after(Duration.ofMillis(50)));
              }
            });
    return story;
  }

  private static Scenario<String> scenarioOf(long seed) {
    return new Scenario<>(seed, Scenarios.of("the test").steps());
  }

  private static int append(Transaction tx) {
    String longer = tx.get(ENTRIES, "key").orElse("") + "x";
    tx.put(ENTRIES, "key", longer);
    return longer.length();
  }
}
