// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.crash;

import static com.google.common.collect.ImmutableMap.toImmutableMap;
import static io.pawl.core.crash.Site.FIRST;
import static io.pawl.core.crash.Site.JOINER;
import static io.pawl.ports.testkit.Deadline.join;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Thief;
import io.pawl.core.crash.KillSwitch.Outcome;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Kills a process at the [kill points][KillSwitch] of creating, restoring, recovering, rekeying
/// and growing a database. After each kill, repeating the step must lead to a working database.
///
/// By default, a run tries a sample of the points. `-Dpawl.kill.stride=1` tries them all.
@Tag("long")
@Tag("exclusive")
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
final class KillPointsTest {
  private static final int STRIDE = Integer.getInteger("pawl.kill.stride", 29);
  private static final int FIRST_POINT =
      Integer.getInteger("pawl.kill.first", 1 + ThreadLocalRandom.current().nextInt(STRIDE));

  private static final Map<String, String> ROWS =
      IntStream.range(0, 10).boxed().collect(toImmutableMap(i -> "key" + i, i -> "value" + i));

  private Path home;
  private Path kek;
  private KillSwitch killSwitch;

  @BeforeEach
  void setUp(@TempDir Path temporary) throws IOException {
    home = temporary.toRealPath(); // The kill switch compares paths as text.
    kek = home.resolve("kek");
    KekSource.generate(kek);
    killSwitch = new KillSwitch(home);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_killed_creation_can_be_repeated(String engine) throws IOException {
    atEachKillPoint(
        Step.CREATE,
        engine,
        trial -> {
          trial.runStep("");

          String id = repeat(trial.site, trial.site.standalone()::create);

          assertStandaloneWorks(trial.site, id, Map.of());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_killed_restore_can_be_repeated_and_never_leaves_a_partial_database(String engine)
      throws IOException {
    Site original = newSite("original", engine);
    createWithRows(original);
    Path backup = home.resolve("backup");
    try (Node node = original.standalone().start()) {
      node.backUp(backup);
    }

    atEachKillPoint(
        Step.RESTORE,
        engine,
        trial -> {
          trial.runStep(backup.toString());

          String id = repeat(trial.site, () -> trial.site.standalone().restore(backup));

          assertStandaloneWorks(trial.site, id, ROWS);
        });
  }

  /// One engine suffices, because a recovery builds its stores in the same way as a restore.
  @Test
  void a_killed_recovery_of_a_moved_directory_can_be_repeated_and_keeps_the_id()
      throws IOException {
    Site original = newSite("original", "mvstore");
    String id = createWithRows(original);

    atEachKillPoint(
        Step.RECOVER,
        original.engine(),
        trial -> {
          TestDirectories.copy(original.data(FIRST), trial.site.data(FIRST));
          trial.runStep(id);

          try {
            assertThat(trial.site.standalone().database(id).recover()).isEqualTo(id);
          } catch (Fault alreadyRecovered) {
            assertThat(alreadyRecovered).hasMessageStartingWith("RECOVERY_REFUSED");
          }

          assertStandaloneWorks(trial.site, id, ROWS);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_killed_rekey_loses_no_row_and_the_next_one_leaves_no_old_key(String engine)
      throws IOException {
    atEachKillPoint(
        Step.REKEY,
        engine,
        trial -> {
          String id = createWithRows(trial.site);
          trial.runStep(id);

          assertStandaloneWorks(trial.site, id, ROWS);
          Step.rekey(trial.site.standalone());

          Thief thief = new Thief(kek).steal(trial.site.data(FIRST));
          assertThat(thief.dataKeys()).hasSize(2);
          assertThat(thief.stores()).hasSize(1);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_cluster_grows_after_a_restart_of_its_killed_first_member(String engine)
      throws IOException {
    atEachKillPoint(Step.ADMIT, engine, trial -> growDespiteKill(trial, JOINER));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void a_cluster_grows_after_a_restart_of_the_killed_joining_node(String engine)
      throws IOException {
    atEachKillPoint(Step.JOIN, engine, trial -> growDespiteKill(trial, FIRST));
  }

  private static void growDespiteKill(Trial trial, int survivor) throws IOException {
    Site site = trial.site;
    String id = createWithRows(site);
    try (Node running = site.member(survivor, id).start()) {
      trial.runStep(id);

      try (Node restarted = site.member(trial.step.node, id).start()) {
        for (Node node : List.of(restarted, running)) {
          Step.awaitBothMembers(node);
          assertServes(node, ROWS);
        }
        awaitOneMemberDirectory(site.data(FIRST));
        awaitOneMemberDirectory(site.data(JOINER));
      }
    }
  }

  /// Repeats a creation or a restore, which may have completed, and returns the database's ID.
  private static String repeat(Site site, Supplier<String> step) {
    Optional<String> completed = Node.databaseIdOf(site.data(FIRST));
    if (completed.isPresent()) {
      assertThatThrownBy(step::get)
          .hasMessageStartingWith("ALREADY_INITIALIZED")
          .hasMessageContaining(completed.get());
      return completed.get();
    }
    assertThatThrownBy(() -> site.standalone().start().close())
        .hasMessageStartingWith("NOT_INITIALIZED");
    return step.get();
  }

  private static void assertStandaloneWorks(Site site, String id, Map<String, String> rows) {
    try (Node node = site.standalone().database(id).start()) {
      assertServes(node, rows);
      awaitOneMemberDirectory(site.data(FIRST));
    }
  }

  /// Asserts that a node has the given rows, and commits a write.
  private static void assertServes(Node node, Map<String, String> rows) {
    rows.forEach(
        (key, value) -> assertThat(join(Ledger.get(node.database(), key))).contains(value));
    join(Ledger.put(node.database(), "after", "the kill"));
  }

  /// A running node deletes its leftovers in the background.
  private static void awaitOneMemberDirectory(Path data) {
    Deadline.await(
        () -> "only one remains of " + memberDirectories(data),
        () -> memberDirectories(data).size() == 1);
  }

  private static List<String> memberDirectories(Path data) {
    return Stream.of(data.toFile().listFiles(File::isDirectory))
        .map(File::getName)
        .filter(name -> !name.equals("pawl.internal"))
        .toList();
  }

  @CanIgnoreReturnValue
  private static String createWithRows(Site site) {
    NodeBuilder builder = site.standalone();
    String id = builder.create();
    try (Node node = builder.start()) {
      node.database().run(tx -> ROWS.forEach((k, v) -> tx.put(Ledger.ENTRIES, k, v)));
    }
    return id;
  }

  private Site newSite(String name, String engine) throws IOException {
    return Site.withFreePorts(Files.createDirectory(home.resolve(name)), kek, engine);
  }

  /// Runs a scenario with ever later kill points, until its step completes before the kill.
  private void atEachKillPoint(Step step, String engine, ThrowingConsumer<Trial> scenario)
      throws IOException {
    for (int point = FIRST_POINT, kills = 0; ; point += STRIDE, kills++) {
      Trial trial = new Trial(step, newSite("point-" + point, engine), point);
      Outcome outcome = trial.check(scenario);
      TestDirectories.delete(trial.site.home());
      if (!outcome.wasKilled()) {
        assertThat(outcome.calls().stream().map(call -> call.substring(0, call.indexOf(' '))))
            .as("The calls that the kill switch has intercepted")
            .contains("sync", "rename", "unlink");
        System.out.printf(
            "%s on %s: killed at %s of %s points (-Dpawl.kill.first=%s -Dpawl.kill.stride=%s)%n",
            step, engine, kills, outcome.calls().size(), FIRST_POINT, STRIDE);
        return;
      }
    }
  }

  /// One run of a scenario, with its own directories and one kill point.
  private final class Trial {
    final Step step;
    final Site site;
    private final int point;
    private @Nullable Outcome outcome;

    Trial(Step step, Site site, int point) {
      this.step = step;
      this.site = site;
      this.point = point;
    }

    /// Runs the step in a child process, until it is killed or completes.
    void runStep(String input) throws IOException {
      outcome = killSwitch.run(step, site, input, point);
    }

    /// Runs a scenario that calls [#runStep], and adds the kill point to any failure.
    Outcome check(ThrowingConsumer<Trial> scenario) {
      try {
        scenario.accept(this);
        return requireNonNull(outcome);
      } catch (Throwable failure) {
        throw new AssertionError(
            "%s on %s failed with -Dpawl.kill.first=%s, %s: %s"
                .formatted(step, site.engine(), point, describeKill(), failure),
            failure);
      }
    }

    private String describeKill() {
      return outcome != null && outcome.wasKilled()
          ? "after a kill before '%s'".formatted(Iterables.getLast(outcome.calls()))
          : "without a kill";
    }
  }
}
