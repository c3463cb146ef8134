// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pawl.core.harness.Jvm;
import io.pawl.core.internal.replica.Programs;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A node that could never apply an entry fails at startup, before it has created its data
/// directory or joined a cluster. [WrongKekTest] and [TlsRequirementTest] cover further checks.
final class StartupChecksTest {
  @TempDir Path home;

  @Test
  void a_node_needs_a_kek() {
    assertRefused(() -> nodeWithoutKek(home), "Call kek(...)");
    assertRefused(() -> node(home).kek(KekSource.file(home.resolve("missing"))), "KEK_UNAVAILABLE");
  }

  @Test
  void a_node_needs_an_installed_engine() {
    assertRefused(() -> node(home).store("leveldb"), "STORE_UNSUPPORTED", "mvstore, rocksdb");
  }

  @Test
  void a_node_needs_a_writable_data_directory() throws IOException {
    Path parent = unwritableDirectory();

    assertRefused(
        () -> node(home).data(parent.resolve("pawl/data")),
        "DIRECTORY_UNWRITABLE",
        "%s, whose owner is %s".formatted(parent, Files.getOwner(parent).getName()));
  }

  /// Permissions do not restrict root, but Linux lets nobody create a file in /proc/sys.
  private Path unwritableDirectory() throws IOException {
    Path readOnly = Files.createDirectory(home.resolve("read-only"));
    Files.setPosixFilePermissions(readOnly, PosixFilePermissions.fromString("r-x------"));
    if (!Files.isWritable(readOnly)) {
      return readOnly;
    }
    assumeTrue(OS.LINUX.isCurrentOs(), "Needs a directory that even root cannot write to");
    return Path.of("/proc/sys");
  }

  /// Needs a process of its own, because a JVM loads the library only once.
  @Test
  void a_node_on_rocksdb_needs_a_directory_for_the_native_library() {
    List<Object> command = new ArrayList<>(List.of("env", "-u", "ROCKSDB_SHAREDLIB_DIR"));
    command.addAll(
        Jvm.command(RocksDbNode.class, List.of("-Djava.io.tmpdir=" + home.resolve("missing"))));
    command.add(home);

    assertThatThrownBy(() -> Programs.run(command.toArray()))
        .hasMessageContainingAll(
            "NATIVE_LIBRARY_UNAVAILABLE",
            "library to " + home.resolve("missing"),
            "ROCKSDB_SHAREDLIB_DIR selects another directory");
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void a_node_needs_a_jvm_that_lets_unsafe_access_memory() {
    List<Object> command =
        new ArrayList<>(
            Jvm.command(RocksDbNode.class, List.of("--sun-misc-unsafe-memory-access=deny")));
    command.add(home);

    assertThatThrownBy(() -> Programs.run(command.toArray()))
        .hasMessageContainingAll("LOG_UNSUPPORTED", "--sun-misc-unsafe-memory-access=allow");
    assertThat(home).isEmptyDirectory();
  }

  /// Starts an empty node, which would not open a store until it has found its cluster.
  static final class RocksDbNode {
    private RocksDbNode() {}

    public static void main(String[] arguments) {
      joining(node(Path.of(arguments[0])).store("rocksdb")).start().close();
    }
  }

  @Test
  void a_second_node_cannot_use_the_data_directory_of_a_running_one() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.start(0).awaitReady(TIMEOUT);
      NodeBuilder second = nodes.builder(0).listen(nodes.raft(1), nodes.http(1));

      assertThatThrownBy(() -> second.start().close())
          .hasMessageStartingWith("STORE_LOCKED")
          .hasMessageContaining("pawl.internal");

      join(Ledger.put(nodes.database(0), "key", "value"));
    }
  }

  /// Asserts that such a node can neither create a database nor start in order to join one.
  private void assertRefused(Supplier<NodeBuilder> builder, String... phrases) {
    assertThatThrownBy(() -> builder.get().create()).hasMessageContainingAll(phrases);
    assertThatThrownBy(() -> joining(builder.get()).start().close())
        .hasMessageContainingAll(phrases);
    assertThat(home.resolve("data")).doesNotExist();
  }

  private static NodeBuilder joining(NodeBuilder builder) {
    List<String> addresses = Nodes.addresses(2);
    return builder
        .name("n0")
        .database("0123456789abcdef")
        .listen(addresses.get(0), addresses.get(1))
        .peers(addresses.get(1))
        .allowAnyLocalUserToDestroyData();
  }

  private static NodeBuilder node(Path home) {
    return nodeWithoutKek(home).kek(new KekSource(() -> new InMemoryKek(1)));
  }

  private static NodeBuilder nodeWithoutKek(Path home) {
    return Node.builder().data(home.resolve("data")).store("mvstore");
  }
}
