// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A node that is given only a directory and a KEK.
@Execution(ExecutionMode.CONCURRENT)
final class StandaloneNodeTest {
  @TempDir Path home;

  @Test
  void it_is_ready_when_it_has_started_and_keeps_its_data() {
    createWithEntry(standalone("data"));

    try (Node node = standalone("data").start()) {
      assertThat(node.health().problems()).isEmpty();
      assertHasEntry(node);
    }
  }

  @Test
  void it_performs_the_operations_that_ask_every_member() {
    createWithEntry(standalone("data"));

    try (Node node = standalone("data").kek(kek(2).replacing(kek(1))).start()) {
      Keys keys = node.database().keys();
      long old = keys.active(Purpose.RAFT);
      keys.rotate(Purpose.RAFT);
      keys.retire(old);
      keys.replaceKek();
      node.database().compact();
    }

    assertThatThrownBy(standalone("data")::start).hasMessageStartingWith("KEK_MISMATCH");
    try (Node node = standalone("data").kek(kek(2)).start()) {
      assertHasEntry(node);
    }
  }

  @Test
  void a_copy_of_its_directory_resumes_under_a_new_key_and_a_new_id() throws IOException {
    String id = createWithEntry(standalone("data"));
    TestDirectories.copy(home.resolve("data"), home.resolve("copy"));

    try (Node original = standalone("data").start();
        Node copy = standalone("copy").start()) {
      assertHasEntry(copy);
      assertThat(Node.databaseIdOf(home.resolve("copy"))).get().isNotEqualTo(id);
      assertThat(copy.database().keys().active(Purpose.STORAGE))
          .isNotEqualTo(original.database().keys().active(Purpose.STORAGE));
    }
  }

  @Test
  void with_an_id_it_resumes_on_a_moved_directory_only_after_a_recovery() throws IOException {
    NodeBuilder moved = standalone("moved").database(createWithEntry(standalone("data")));
    TestDirectories.copy(home.resolve("data"), home.resolve("moved"));

    assertThatThrownBy(moved::start)
        .hasMessageContainingAll("copied or moved", "`NodeBuilder.recover`");
    String id = moved.recover();

    assertThat(Node.databaseIdOf(home.resolve("data"))).contains(id);
    try (Node node = moved.start()) {
      assertHasEntry(node);
    }
    assertThat(moved.recover()).isEqualTo(id);
    assertThatThrownBy(() -> moved.forceRecovery()).hasMessageStartingWith("RECOVERY_REFUSED");
  }

  @Test
  void it_does_not_start_empty_after_losing_its_log() throws IOException {
    createWithEntry(standalone("data"));
    TestDirectories.delete(memberDirectory().resolve("log"));

    assertThatThrownBy(standalone("data")::start)
        .hasMessageContainingAll(
            "no other member to repair it from", "`NodeBuilder.forceRecovery`");

    standalone("data").forceRecovery();
    try (Node node = standalone("data").start()) {
      assertHasEntry(node);
    }
  }

  @Test
  void it_does_not_start_empty_on_a_partial_copy() throws IOException {
    createWithEntry(standalone("data"));
    Path internal = home.resolve("data/pawl.internal");
    TestDirectories.delete(internal);
    Path marker = internal.resolve("created").resolve(memberDirectory().getFileName());

    assertThatThrownBy(standalone("data")::start).hasMessageContaining("empty file " + marker);

    assertThatThrownBy(standalone("data")::create).hasMessageContaining("empty file " + marker);

    MoreFiles.createParentDirectories(marker);
    Files.createFile(marker);
    try (Node node = standalone("data").start()) {
      assertHasEntry(node);
    }
  }

  @Test
  void an_incomplete_configuration_for_a_cluster_does_not_start_a_standalone_node() {
    Path pem = home.resolve("pem");
    List<NodeBuilder> incomplete =
        List.of(
            standalone("data").peers("127.0.0.1:8001"),
            standalone("data").listen("127.0.0.1:7001", "127.0.0.1:8001"),
            standalone("data").advertise("127.0.0.1:7001", "127.0.0.1:8001"),
            standalone("data").tls(pem, pem, pem),
            standalone("data").allowAnyLocalUserToDestroyData());

    for (NodeBuilder builder : incomplete) {
      assertThatThrownBy(builder.name("n1")::start).hasMessageMatching("Call (listen|peers).*");
    }
    assertThat(home.resolve("data")).doesNotExist();
  }

  @Test
  void it_grows_into_a_cluster_that_it_cannot_leave_by_accident() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.expect(createWithEntry(standalone("n1")));
      nodes.startAll();
      Deadline.await(() -> nodes.database(0).members().size() == 3);
      assertHasEntry(nodes.get(2));

      nodes.stop(1);
      assertThatThrownBy(standalone("n1")::start)
          .hasMessageContaining("belongs to a cluster of 3 members, but this node is standalone");
      join(Ledger.put(nodes.database(0), "later", "value"));

      // The new leader has replayed a configuration with the standalone node's old address.
      nodes.start(1).awaitReady(TIMEOUT);
      assertThat(join(Ledger.get(nodes.database(1), "later"))).contains("value");
    }
  }

  @Test
  void another_name_is_refused_with_the_one_to_use() {
    createWithEntry(standalone("data"));

    assertThatThrownBy(standalone("data").name("cards-0")::start)
        .hasMessageContaining("start it as n1");
  }

  @Test
  void damage_after_a_change_of_engine_is_referred_to_the_previous_engine() throws IOException {
    createWithEntry(standalone("data"));
    TestDirectories.corrupt(TestDirectories.largestFile(memberDirectory(), "log_.*"), 100);

    assertThatThrownBy(standalone("data").store("rocksdb")::start)
        .hasMessageContaining("First start this node with the engine mvstore");

    try (Node node = standalone("data").start()) {
      assertHasEntry(node);
    }
  }

  private Path memberDirectory() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("data"))) {
      return files.filter(it -> Files.exists(it.resolve("log"))).findFirst().orElseThrow();
    }
  }

  private NodeBuilder standalone(String directory) {
    return Node.builder().data(home.resolve(directory)).kek(kek(1)).store("mvstore");
  }

  private static KekSource kek(int seed) {
    return new KekSource(() -> new InMemoryKek(seed));
  }

  @CanIgnoreReturnValue
  private static String createWithEntry(NodeBuilder builder) {
    String id = builder.create();
    try (Node node = builder.start()) {
      join(Ledger.put(node.database(), "key", "value"));
    }
    return id;
  }

  private static void assertHasEntry(Node node) {
    assertThat(join(Ledger.get(node.database(), "key"))).contains("value");
  }
}
