// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.machine.ClusterVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records the [GoldenCoreFiles] of a new cluster version. Never overwrites them.
@Tag("golden")
final class GoldenCoreFilesRecorderTest {
  @Test
  void record(@TempDir Path directory) throws IOException {
    GoldenCoreFiles golden = GoldenCoreFiles.of(ClusterVersion.SUPPORTED.value());
    Files.createDirectory(golden.root());
    new KekLocation.InFile(golden.kek()).generate();
    Path data = directory.resolve("data");

    golden.nodeIn(data).create();
    try (Node node = golden.nodeIn(data).start()) {
      GoldenCoreFiles.writeRows(node.database());
      for (DataKey.Purpose purpose : DataKey.Purpose.values()) {
        node.database().keys().rotate(purpose);
      }
      node.backUp(golden.backup());
    }
    TestDirectories.copy(data, golden.data());
    for (Path file : TestDirectories.listRecursively(golden.data())) {
      // The lock file names this machine.
      if (file.getFileName().toString().matches("in_use\\.lock|snapshot\\..*")) {
        Files.delete(file);
      }
    }

    try (Node node = golden.nodeIn(data).start()) {
      node.database().compact();
    }
    Files.copy(TestDirectories.largestFile(data, "snapshot\\.\\d+_\\d+"), golden.snapshot());

    GoldenCoreFiles.Fingerprints fingerprints = golden.copyTo(directory).load();
    assertThat(fingerprints.log()).isEqualTo(fingerprints.store());
    Files.writeString(golden.expectations(), Json.write(fingerprints) + "\n");
  }
}
