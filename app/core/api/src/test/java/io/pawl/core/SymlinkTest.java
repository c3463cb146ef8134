// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants symbolic links in a data directory. Following one would overwrite or delete files that
/// only the service user can reach, such as the KEK.
final class SymlinkTest {
  @TempDir Path directory;

  @Test
  void a_node_does_not_start_with_a_link_in_place_of_any_of_its_files() throws IOException {
    Path outside = Files.createDirectory(directory.resolve("outside"));
    Path victim = Files.writeString(outside.resolve("kek"), "k");
    TestNode node = new TestNode(directory, "n1", "rocksdb");
    // A link to the data directory itself is the operator's choice.
    Path data = Files.createDirectory(directory.resolve("volume"));
    Files.createSymbolicLink(node.data(), data);
    node.config.database = node.create();
    node.start();
    node.takeSnapshot();
    node.stop();
    List<Path> paths = TestDirectories.listRecursively(data);

    for (Path path : paths.subList(1, paths.size())) {
      Path original = Files.move(path, directory.resolve("original"));
      Files.createSymbolicLink(path, Files.isDirectory(original) ? outside : victim);

      assertThatExceptionOfType(Fault.class)
          .as("%s", path)
          .isThrownBy(node::start)
          .withMessageContaining(path.getFileName() + " is a symbolic link.");
      assertThat(TestDirectories.listRecursively(outside)).hasSize(2);
      assertThat(victim).hasContent("k");

      Files.delete(path);
      Files.move(original, path);
    }
  }
}
