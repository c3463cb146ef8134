// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pawl.core.internal.replica.Patch;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.sessions.JqwikSession;

/// Replaces the KEK of real nodes, with an operator who restarts them with either KEK, or with both
/// in either order, and with rotations, backups and crashes in between.
final class KekReplacementProperties {
  private static final int NO_CRASH = Integer.MAX_VALUE;

  enum Keks {
    OLD,
    NEW,
    BOTH,
    SWAPPED
  }

  enum Kind {
    RESTART,
    RESTART_ALL_WITH_BOTH,
    ROTATE_STORAGE,
    ROTATE_RAFT,
    REPLACE_KEK,
    BACK_UP
  }

  /// One thing that the operator does on a node.
  ///
  /// @param keks for a restart
  /// @param crashAfter the number of writes after which the next node crashes, during a rotation or
  ///   a replacement
  record Action(Kind kind, int node, Keks keks, int crashAfter) {}

  /// Not shrunk, because each try takes seconds.
  @Tag("long")
  @Property(tries = 4, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  void once_pawl_releases_a_kek_every_member_and_every_later_backup_opens_without_it(
      @ForAll("sizes") int size, @ForAll("schedules") List<Action> schedule) throws Exception {
    run(size, schedule);
  }

  /// Runs in a JVM of its own, because a second copy of the MVStore adapter would replace the
  /// first.
  @Tag("long")
  @Example
  void the_schedules_catch_a_kek_that_is_released_before_the_stores_are_rewritten()
      throws Exception {
    Path directory = Files.createTempDirectory("pawl-patch");
    Path output = directory.resolve("output");
    Path patched =
        Patch.of("KeyDestruction", "eraser.erase(cluster.maintenance());", "").compile(directory);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                patched + File.pathSeparator + System.getProperty("java.class.path"),
                FirstFailure.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      join(process.onExit());
      assertThat(output).content().containsAnyOf("that the released KEK unwraps", "Refused with");
    } finally {
      process.destroyForcibly();
      TestDirectories.delete(directory);
    }
  }

  /// Runs random schedules until one fails.
  static final class FirstFailure {
    private FirstFailure() {}

    public static void main(String[] arguments) {
      JqwikSession.run(
          /* randomSeed= */ "1",
          () ->
              new KekReplacementProperties()
                  .schedules()
                  .sampleStream()
                  .limit(10)
                  .forEach(schedule -> assertThatNoException().isThrownBy(() -> run(1, schedule))));
    }
  }

  @Example
  void swapped_keks_are_refused_before_and_after_the_replacement() throws Exception {
    run(
        1,
        List.of(
            new Action(Kind.RESTART, 0, Keks.SWAPPED, NO_CRASH),
            new Action(Kind.RESTART, 0, Keks.BOTH, NO_CRASH),
            new Action(Kind.REPLACE_KEK, 0, Keks.BOTH, NO_CRASH),
            new Action(Kind.RESTART, 0, Keks.SWAPPED, NO_CRASH)));
  }

  @Example
  void a_rotation_during_a_replacement_harms_no_member_no_backup_and_no_rollback()
      throws Exception {
    run(
        2,
        List.of(
            new Action(Kind.RESTART, 0, Keks.BOTH, NO_CRASH),
            new Action(Kind.ROTATE_STORAGE, 0, Keks.BOTH, NO_CRASH),
            new Action(Kind.ROTATE_RAFT, 0, Keks.BOTH, NO_CRASH),
            new Action(Kind.BACK_UP, 0, Keks.BOTH, NO_CRASH),
            new Action(Kind.RESTART, 0, Keks.OLD, NO_CRASH)));
  }

  private static void run(int size, List<Action> schedule) throws Exception {
    Path home = Files.createTempDirectory("pawl-keks");
    try (Nodes nodes = new Nodes(home, size)) {
      Deployment deployment = new Deployment(home, nodes, size);
      for (Action action : schedule) {
        deployment.perform(action);
      }
      deployment.finish();
    } finally {
      TestDirectories.delete(home);
    }
  }

  private static final class Deployment {
    private final Path home;
    private final Nodes nodes;
    private final int size;
    private final KekSource oldKek;
    private final KekSource newKek;
    private final Map<Integer, Keks> configured = new HashMap<>();
    private final Map<Integer, CrashingEngine> engines = new ConcurrentHashMap<>();
    private final List<Long> firstKeys;
    private int writes;

    Deployment(Path home, Nodes nodes, int size) {
      this.home = home;
      this.nodes = nodes;
      this.size = size;
      oldKek = KekSource.generate(home.resolve("old-kek"));
      newKek = KekSource.generate(home.resolve("new-kek"));
      nodes.expect(nodes.builderWithoutId(0).kek(oldKek).create());
      restartAll(Keks.OLD);
      firstKeys = nodes.database(0).keys().list().stream().map(DataKey::id).toList();
      writeOnEveryNode();
    }

    void perform(Action action) throws Exception {
      int node = action.node() % size;
      AsyncKeys keys = nodes.database(node).async().keys();
      switch (action.kind()) {
        case RESTART -> restart(node, action.keks());
        case RESTART_ALL_WITH_BOTH -> restartAll(Keks.BOTH);
        case ROTATE_STORAGE -> despiteCrash(action, () -> keys.rotate(DataKey.Purpose.STORAGE));
        case ROTATE_RAFT -> despiteCrash(action, () -> keys.rotate(DataKey.Purpose.RAFT));
        case REPLACE_KEK -> {
          if (despiteCrash(action, keys::replaceKek)) {
            assertThat(status())
                .isEqualTo(new KekStatus(newKek.id(), List.of(), List.of(oldKek.id())));
          }
        }
        case BACK_UP -> assertBackupOpens(node);
      }
      writeOnEveryNode();
    }

    /// Whatever the status asks for must suffice, and swapped KEKs must not.
    private void restart(int node, Keks keks) {
      KekStatus status = status();
      try {
        start(node, keks);
        assertThat(keks).as("The KEKs that a node has started with").isNotEqualTo(Keks.SWAPPED);
      } catch (Fault refusal) {
        assertThat(refusal)
            .hasMessageContaining(keks == Keks.SWAPPED ? "KEKS_SWAPPED" : "KEK_MISMATCH");
        assertThat(keks)
            .as("Refused with %s: %s", status, refusal)
            .isNotIn(Keks.BOTH, needed(status));
        start(node, requireNonNull(configured.get(node)));
      }
    }

    private void start(int node, Keks keks) {
      nodes.start(node, builder(node, keks)).awaitReady(Deadline.TIMEOUT);
      configured.put(node, keks);
    }

    private Keks needed(KekStatus status) {
      if (!status.stillNeeded().isEmpty()) {
        return Keks.BOTH;
      }
      return status.current().equals(oldKek.id()) ? Keks.OLD : Keks.NEW;
    }

    private void restartAll(Keks keks) {
      IntStream.range(0, size).forEach(node -> configured.put(node, keks));
      nodes.startAll(node -> builder(node, keks));
    }

    private NodeBuilder builder(int node, Keks keks) {
      CrashingEngine engine = new CrashingEngine();
      engines.put(node, engine);
      return nodes.builder(node).store(engine).onHalt(reason -> {}).kek(source(keks));
    }

    private KekSource source(Keks keks) {
      return switch (keks) {
        case OLD -> oldKek;
        case NEW -> newKek;
        case BOTH -> newKek.replacing(oldKek);
        case SWAPPED -> oldKek.replacing(newKek);
      };
    }

    /// Makes a call, during which a node may crash and restart. Returns whether it has succeeded.
    private boolean despiteCrash(Action action, Supplier<CompletableFuture<?>> call) {
      int victim = (action.node() + 1) % size;
      CrashingEngine engine = requireNonNull(engines.get(victim));
      engine.crashAfter(action.crashAfter());
      boolean hasSucceeded = join(call.get().handle((result, failure) -> failure == null));
      if (engine.disarm()) {
        start(victim, requireNonNull(configured.get(victim)));
      }
      return hasSucceeded;
    }

    private void assertBackupOpens(int node) throws IOException {
      Path directory = Files.createTempDirectory(home, "backup");
      KekSource current = status().current().equals(oldKek.id()) ? oldKek : newKek;
      nodes.get(node).backUp(directory.resolve("file"));

      NodeBuilder restored =
          Node.builder().data(directory.resolve("data")).store("mvstore").kek(current);
      restored.restore(directory.resolve("file"));
      try (Node copy = restored.start()) {
        assertHasEveryWrite(copy.database());
      }
    }

    /// Deploys only what the status asks for. A released KEK must also unwrap nothing in any file,
    /// and its successor none of the old keys.
    void finish() throws Exception {
      KekStatus status = status();
      nodes.stopAll();
      if (status.released().contains(oldKek.id())) {
        for (int node = 0; node < size; node++) {
          Thief thief = new Thief(home.resolve("old-kek")).steal(nodes.data(node));
          assertThat(thief.dataKeys()).as("The keys that the released KEK unwraps").isEmpty();
          assertThat(thief.stores()).as("The stores that the released KEK decrypts").isEmpty();
          assertThat(new Thief(home.resolve("new-kek")).steal(nodes.data(node)).dataKeys())
              .as("The keys that the new KEK unwraps")
              .doesNotContainAnyElementsOf(firstKeys);
        }
      }
      restartAll(needed(status));
      IntStream.range(0, size).mapToObj(nodes::database).forEach(this::assertHasEveryWrite);
      assertBackupOpens(0);
    }

    private KekStatus status() {
      return nodes.database(0).keys().kekStatus().orElseThrow();
    }

    private void writeOnEveryNode() {
      for (int node = 0; node < size; node++) {
        join(Ledger.put(nodes.database(node), "key" + writes++, "value"));
      }
    }

    private void assertHasEveryWrite(Database database) {
      assertThat(database.transact(tx -> tx.scan(Ledger.ENTRIES, KeyRange.all(), 1000)).rows())
          .hasSize(writes);
    }
  }

  @Provide
  Arbitrary<Integer> sizes() {
    return Arbitraries.of(1, 3);
  }

  @Provide
  Arbitrary<List<Action>> schedules() {
    Arbitrary<Kind> kinds =
        Arbitraries.frequency(
            Tuple.of(4, Kind.RESTART),
            Tuple.of(3, Kind.RESTART_ALL_WITH_BOTH),
            Tuple.of(1, Kind.ROTATE_STORAGE),
            Tuple.of(1, Kind.ROTATE_RAFT),
            Tuple.of(4, Kind.REPLACE_KEK),
            Tuple.of(1, Kind.BACK_UP));
    Arbitrary<Integer> crashes =
        Arbitraries.oneOf(Arbitraries.just(NO_CRASH), Arbitraries.integers().between(0, 12));
    return Combinators.combine(kinds, Arbitraries.of(0, 1, 2), Arbitraries.of(Keks.class), crashes)
        .as(Action::new)
        .list()
        .ofSize(10);
  }
}
