// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.hash.HashCode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A service that starts before its volume, which is a real file system, has been mounted.
@Tag("faults")
final class LateMountTest {
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();
  private final ResourceStack mounts = new ResourceStack();

  @TempDir Path home;
  private Path volume;

  @BeforeEach
  void mountVolume() throws IOException {
    volume = Files.createDirectory(home.resolve("volume"));
    assumeTrue(run("mount", "-t", "tmpfs", "none", volume), "Needs permission to mount tmpfs");
    mounts.add(() -> unmount(volume));
  }

  @AfterEach
  void unmountAll() {
    mounts.close();
  }

  @Test
  void a_standalone_node_refuses_the_mount_point_and_halts_if_a_script_has_filled_it()
      throws IOException {
    try (Nodes nodes = new Nodes(home, 1)) {
      Path data = Files.createDirectory(nodes.data(0));
      NodeBuilder builder =
          Node.builder().data(data).kek(new KekSource(() -> new InMemoryKek(1))).store("rocksdb");
      mountVolumeOn(data);
      String id = builder.create();
      join(Ledger.put(nodes.start(0, builder).database(), "key", "value"));
      nodes.stop(0);
      Map<Path, HashCode> files = TestDirectories.hashes(volume);
      unmount(data);

      assertThatThrownBy(builder::start).hasMessageStartingWith("NOT_INITIALIZED");
      assertThat(data).isEmptyDirectory();

      builder.create();
      nodes.start(0, builder.onHalt(halted::complete));
      mountVolumeOn(data);
      assertThat(join(halted).sentinel()).isEqualTo(StoreError.DIRECTORY_REPLACED);
      nodes.stop(0);

      assertThat(TestDirectories.hashes(volume)).isEqualTo(files);
      assertHasEntry(nodes.start(0, builder.database(id)));
    }
  }

  @Test
  void a_member_that_has_joined_on_the_mount_point_halts_and_leaves_the_volume_alone()
      throws IOException {
    try (Nodes nodes = new Nodes(home, 3)) {
      Path data = Files.createDirectory(nodes.data(1));
      mountVolumeOn(data);
      nodes.startAll();
      join(Ledger.put(nodes.database(1), "key", "value"));
      nodes.stop(1);
      Map<Path, HashCode> files = TestDirectories.hashes(volume);
      unmount(data);
      nodes.remove(1, /* through= */ 0);

      nodes.start(1, nodes.builder(1).onHalt(halted::complete)).awaitReady(TIMEOUT);
      mountVolumeOn(data);
      assertThat(join(halted).sentinel()).isEqualTo(StoreError.DIRECTORY_REPLACED);
      nodes.stop(1);

      assertThat(TestDirectories.hashes(volume)).isEqualTo(files);
      assertHasEntry(nodes.get(0));
    }
  }

  @Test
  void three_nodes_without_their_volumes_serve_nothing_and_resume_with_them() throws IOException {
    try (Nodes nodes = new Nodes(home, 3)) {
      List<Integer> all = List.of(0, 1, 2);
      for (int node : all) {
        mount(Files.createDirectory(volumeOf(node)), Files.createDirectory(nodes.data(node)));
      }
      nodes.startAll();
      join(Ledger.put(nodes.database(0), "key", "value"));
      nodes.stopAll();
      Map<Path, HashCode> files = TestDirectories.hashes(volume);
      all.forEach(node -> unmount(nodes.data(node)));

      all.forEach(nodes::start);
      Deadline.await(
          () -> nodes.get(0).health().problems().toString().contains("No peer has any data"));
      all.forEach(node -> mount(volumeOf(node), nodes.data(node)));
      all.forEach(node -> Deadline.await(() -> nodes.get(node).health().haltCause().isPresent()));
      nodes.stopAll();

      assertThat(TestDirectories.hashes(volume)).isEqualTo(files);
      nodes.startAll();
      assertHasEntry(nodes.get(2));
    }
  }

  private Path volumeOf(int node) {
    return volume.resolve("n" + node);
  }

  private void mountVolumeOn(Path data) {
    mount(volume, data);
  }

  private void mount(Path source, Path target) {
    assertThat(run("mount", "--bind", source, target)).isTrue();
    mounts.add(() -> run("umount", "--lazy", target));
  }

  private static void unmount(Path target) {
    assertThat(run("umount", "--lazy", target)).isTrue();
  }

  @CanIgnoreReturnValue
  private static boolean run(Object... command) {
    try {
      List<String> words = Stream.of(command).map(String::valueOf).toList();
      return join(new ProcessBuilder(words).start().onExit()).exitValue() == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  private static void assertHasEntry(Node node) {
    assertThat(join(Ledger.get(node.database(), "key"))).contains("value");
  }
}
