// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants symbolic links in a data directory. Following one would overwrite or delete files that
 * only the service user can reach, such as the KEK.
 */
final class SymlinkTest {
  @TempDir Path directory;
  private TestNode node;
  private Path outside;
  private Path victim;

  @BeforeEach
  void setUp() throws IOException {
    node = new TestNode(directory);
    outside = Files.createDirectory(directory.resolve("outside"));
    victim = Files.writeString(outside.resolve("kek"), "k");
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void a_node_does_not_start_with_a_link_in_place_of_any_of_its_files() throws IOException {
    // A link to the data directory itself is the operator's choice.
    Path data = Files.createDirectory(directory.resolve("volume"));
    Files.createSymbolicLink(node.data, data);
    node.start();
    assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    node.stop();
    List<Path> paths = TestDirectories.listRecursively(data);

    for (Path path : paths.subList(1, paths.size())) {
      Path original = Files.move(path, directory.resolve("original"));
      Files.createSymbolicLink(path, Files.isDirectory(original) ? outside : victim);

      assertThatExceptionOfType(Fault.class)
          .as("%s", path)
          .isThrownBy(node::launch)
          .withMessageContaining(path.getFileName() + " is a symbolic link.");
      assertThat(TestDirectories.listRecursively(outside)).hasSize(2);
      assertThat(victim).hasContent("k");

      Files.delete(path);
      Files.move(original, path);
    }
  }

  @Test
  void an_uploaded_backup_is_not_written_through_a_link() throws IOException {
    node.launch();
    Files.createSymbolicLink(node.data.resolve("pawl.internal/source"), victim);

    String response = node.http().send("PUT", "/v1/cluster/backup?from=0", "upload").body();

    assertThat(response).contains("STORE_UNAVAILABLE");
    assertThat(victim).hasContent("k");
  }
}
