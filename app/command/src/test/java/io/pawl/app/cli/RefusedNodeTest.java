// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node of Pawl 5.1 cannot join, and its error tells the operator to install this release.
@Tag("faults")
final class RefusedNodeTest {
  @Test
  void this_release_joins_from_the_directory_that_the_refused_node_left(@TempDir Path home)
      throws IOException {
    try (ApplicationCluster cluster = new ApplicationCluster(home, 2)) {
      Path internal = cluster.data(1).resolve("pawl.internal");
      Files.createDirectories(internal.resolve("created"));
      Files.createDirectories(internal.resolve("kind"));
      Files.createFile(internal.resolve("kind/application"));
      Files.createFile(internal.resolve("lock"));

      cluster.startAll(cluster::builder);

      assertThat(cluster.node(1).database().members()).hasSize(2);
    }
  }
}
