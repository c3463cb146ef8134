// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import com.google.common.io.MoreFiles;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// An empty directory is never taken for a new database, nor a full one for the right database.
@Execution(ExecutionMode.CONCURRENT)
final class OperatorMistakesTest {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  @TempDir Path home;

  @Test
  void a_mistyped_path_or_a_missing_volume_is_refused_and_nothing_is_written() throws IOException {
    Files.createDirectory(home.resolve("mount point"));

    for (String directory : List.of("dta", "mount point")) {
      assertThatThrownBy(standalone(directory).backups(backups(), INTERVAL, 2)::start)
          .hasMessageContainingAll(
              "NOT_INITIALIZED", home.resolve(directory) + " holds no database");
      assertThatThrownBy(() -> standalone(directory).forceRecovery())
          .hasMessageStartingWith("NOT_INITIALIZED");
    }

    assertThat(TestDirectories.listRecursively(home))
        .containsExactly(home, home.resolve("mount point"));
  }

  @Test
  void a_database_is_not_replaced_or_opened_under_another_id() throws IOException {
    String id = createWithEntry("data");
    Map<Path, HashCode> files = TestDirectories.hashes(home);

    assertThatThrownBy(standalone("data")::create)
        .hasMessageContainingAll("ALREADY_INITIALIZED", id);
    assertThatThrownBy(() -> standalone("data").restore(home.resolve("backup")))
        .hasMessageContainingAll("ALREADY_INITIALIZED", id);
    assertThatThrownBy(standalone("data").database("0123456789abcdef")::start)
        .hasMessageContainingAll("DATABASE_MISMATCH", id, "0123456789abcdef");

    assertThat(TestDirectories.hashes(home)).isEqualTo(files);
    assertThat(Node.databaseIdOf(home.resolve("data"))).contains(id);
  }

  @Test
  void a_failed_restore_leaves_no_database_and_can_be_repeated() throws IOException {
    String original = createWithEntry("data");
    Path backup = home.resolve("backup");
    Path truncated =
        Files.write(home.resolve("truncated"), Arrays.copyOf(Files.readAllBytes(backup), 200));
    NodeBuilder target = standalone("restored");

    assertThatThrownBy(() -> target.restore(home.resolve("typo")))
        .hasMessageContaining("typo is not a readable file");
    assertThatThrownBy(() -> target.restore(truncated)).hasMessageContaining(truncated.toString());
    assertThatThrownBy(() -> standalone("restored").kek(kek(2)).restore(backup))
        .hasMessageStartingWith("KEK_MISMATCH");
    assertThatThrownBy(target::start).hasMessageStartingWith("NOT_INITIALIZED");

    String id = target.restore(Files.createSymbolicLink(home.resolve("latest"), backup));

    assertThat(id).isNotEqualTo(original);
    try (Node node = target.database(id).start()) {
      assertHasEntry(node);
    }
  }

  @Test
  void a_new_database_opens_only_with_the_kek_that_it_was_created_with() {
    standalone("data").create();

    assertThatThrownBy(standalone("data").kek(kek(2))::start)
        .hasMessageStartingWith("KEK_MISMATCH");
  }

  @Test
  void a_copy_from_before_the_first_start_does_not_run_under_the_same_id() throws IOException {
    NodeBuilder copy = standalone("copy").database(standalone("data").create());
    TestDirectories.copy(home.resolve("data"), home.resolve("copy"));

    assertThatThrownBy(copy::start).hasMessageContaining("before its first start");
    assertThatThrownBy(() -> copy.recover()).hasMessageStartingWith("RECOVERY_UNSAFE");
  }

  @Test
  void a_forced_recovery_that_cannot_read_the_only_copy_does_not_return_an_empty_database()
      throws IOException {
    createWithEntry("data");
    NodeBuilder restored = standalone("restored");
    String id = restored.restore(home.resolve("backup"));
    TestDirectories.delete(Nodes.logIn(home.resolve("restored")));

    assertThatThrownBy(() -> standalone("restored").kek(kek(2)).forceRecovery())
        .isInstanceOf(Fault.class);
    assertThatThrownBy(() -> standalone("restored").store("rocksdb").forceRecovery())
        .isInstanceOf(Fault.class);

    assertThat(restored.forceRecovery()).isNotEqualTo(id);
    try (Node node = restored.start()) {
      assertHasEntry(node);
    }
  }

  @Test
  @Tag("faults")
  void an_old_copy_from_before_the_cluster_grew_is_not_recovered_under_its_id() throws IOException {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0).awaitReady(TIMEOUT);
      nodes.stop(0);
      TestDirectories.copy(nodes.data(0), home.resolve("old copy"));
      nodes.startAll();
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.stopAll();
      assertThatThrownBy(() -> standalone("n0").name("n0").forceRecovery())
          .hasMessageContaining("but this node is standalone");
      TestDirectories.copy(home.resolve("old copy"), nodes.data(0));

      assertThatThrownBy(() -> nodes.builder(0).recover())
          .hasMessageContainingAll("RECOVERY_UNSAFE", "may be an old copy", nodes.http(1));
      nodes.start(1);
      assertThatThrownBy(() -> nodes.builder(0).recover())
          .hasMessageContainingAll("RECOVERY_UNSAFE", "n1 has a newer one");
    }
  }

  @Test
  void an_interrupted_thread_creates_and_starts_a_node_and_stays_interrupted() {
    NodeBuilder builder = standalone("data").kek(KekSource.generate(home.resolve("kek")));
    Thread.currentThread().interrupt();
    try {
      builder.database(builder.create()).start().close();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  @Tag("faults")
  void nodes_that_have_lost_all_volumes_wait_for_a_restore_on_any_one_of_them() throws IOException {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.get(0).backUp(home.resolve("backup"));
      for (int node = 0; node < 3; node++) {
        nodes.wipe(node);
      }

      for (int node = 0; node < 3; node++) {
        nodes.start(node, nodes.builder(node).backups(backups(), INTERVAL, 2));
      }
      for (int node = 0; node < 3; node++) {
        nodes.awaitProblem(node, "No peer has any data.");
      }
      assertThat(backups()).doesNotExist();

      // The others keep running with the old ID, and neither join nor compete with the restore.
      nodes.stop(2);
      nodes.expect(nodes.builderWithoutId(2).restore(home.resolve("backup")));
      nodes.start(2);
      nodes.awaitProblem(0, nodes.http(2) + ": another database, " + nodes.id());
      nodes.startAll();
      assertHasEntry(nodes.get(0));
    }
  }

  @Test
  @Tag("faults")
  void a_wiped_member_starts_no_second_cluster_whatever_its_configuration() throws IOException {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll();
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.wipe(0);

      assertThatThrownBy(standalone("n0").name("n0")::start)
          .hasMessageStartingWith("NOT_INITIALIZED");
      nodes.start(0, nodes.builder(0).peers(nodes.http(0)));
      nodes.awaitProblem(0, "No other peers");
      nodes.stop(0);
      nodes.builderWithoutId(0).create(); // A script that creates if empty.
      assertThatThrownBy(() -> nodes.start(0))
          .hasMessageContainingAll("DATABASE_MISMATCH", "move the directory away");

      Files.move(nodes.data(0), home.resolve("created by mistake"));
      nodes.remove(0, /* through= */ 1);
      nodes.start(0).awaitReady(TIMEOUT);
      assertHasEntry(nodes.get(0));
    }
  }

  /// No identity can detect such a clone, so the guides say exactly this.
  @Test
  @Tag("faults")
  void a_block_level_clone_keeps_the_id_and_the_keys_and_deletes_only_earlier_backups()
      throws IOException {
    String id = createWithEntry("production");
    long key = runUntilBackups("production", 2);
    List<Path> earlier = finishedBackups();
    cloneVolume(home.resolve("production"), home.resolve("staging"));
    runUntilBackups("production", earlier.size() + 2);
    List<Path> later = finishedBackups().stream().filter(it -> !earlier.contains(it)).toList();

    try (Node clone = standalone("staging").database(id).backups(backups(), INTERVAL, 1).start()) {
      assertThat(clone.database().keys().active(Purpose.STORAGE)).isEqualTo(key);
      // Without the earlier ones, this many means that the clone has pruned several times.
      Set<Path> seen = new HashSet<>(later);
      Deadline.await(() -> {
        seen.addAll(finishedBackups());
        earlier.forEach(seen::remove);
        return seen.size() >= later.size() + 3;
      });
    }

    assertThat(finishedBackups()).containsAll(later).doesNotContainAnyElementsOf(earlier);
  }

  /// Returns the active storage key.
  private long runUntilBackups(String directory, int count) {
    try (Node node = standalone(directory).backups(backups(), INTERVAL, 100).start()) {
      Deadline.await(() -> finishedBackups().size() >= count);
      return node.database().keys().active(Purpose.STORAGE);
    }
  }

  private List<Path> finishedBackups() {
    return Stream.ofNullable(backups().toFile().list())
        .flatMap(Stream::of)
        .filter(name -> name.endsWith(".backup"))
        .map(backups()::resolve)
        .toList();
  }

  /// Hard links stand in for the inode numbers and times that a snapshot of a volume keeps.
  private static void cloneVolume(Path from, Path to) throws IOException {
    TestDirectories.copy(from, to);
    for (Path marker : MoreFiles.listFiles(from.resolve("pawl.internal/created"))) {
      Path copy = to.resolve(from.relativize(marker));
      Files.delete(copy);
      Files.createLink(copy, marker);
    }
  }

  /// Also writes the file `backup`.
  private String createWithEntry(String directory) {
    String id = standalone(directory).create();
    try (Node node = standalone(directory).start()) {
      join(Ledger.put(node.database(), "key", "value"));
      node.backUp(home.resolve("backup"));
    }
    return id;
  }

  private NodeBuilder standalone(String directory) {
    return Node.builder().data(home.resolve(directory)).kek(kek(1)).store("mvstore");
  }

  private Path backups() {
    return home.resolve("backups");
  }

  private static KekSource kek(int seed) {
    return new KekSource(() -> new InMemoryKek(seed));
  }

  private static void assertHasEntry(Node node) {
    assertThat(join(Ledger.get(node.database(), "key"))).contains("value");
  }
}
