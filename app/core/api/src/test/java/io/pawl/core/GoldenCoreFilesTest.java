// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.GoldenStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A release must read the files that an application wrote at each cluster version that it opens,
/// and restore every backup since Pawl 5.1. If this test fails, do not record the files again:
/// restore compatibility.
final class GoldenCoreFilesTest {
  private static final int VERSION_OF_PAWL_5_1 = 6;

  @TempDir Path directory;

  static Stream<GoldenCoreFiles> versions() {
    return GoldenStates.frozenVersions().mapToObj(GoldenCoreFiles::of);
  }

  static Stream<GoldenCoreFiles> restorableVersions() {
    return IntStream.rangeClosed(VERSION_OF_PAWL_5_1, GoldenStates.FROZEN.value())
        .mapToObj(GoldenCoreFiles::of);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void every_file_loads_to_the_recorded_state(GoldenCoreFiles golden) throws IOException {
    assertThat(golden.copyTo(directory).load())
        .isEqualTo(
            Json.read(Files.readString(golden.expectations()), GoldenCoreFiles.Fingerprints.class));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void the_database_id_is_the_first_half_of_the_cluster_id(GoldenCoreFiles golden)
      throws IOException {
    assertThat(Node.databaseIdOf(golden.data()))
        .contains(golden.manifestField("cluster").substring(0, 16));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void a_node_serves_the_rows_in_the_data_directory(GoldenCoreFiles golden) throws IOException {
    GoldenCoreFiles copy = golden.copyTo(directory);

    try (Node node = copy.nodeIn(copy.data()).start()) {
      node.database().run(GoldenCoreFiles::assertHasRows);
    }
  }

  @ParameterizedTest
  @MethodSource("restorableVersions")
  @Tag("faults")
  void a_node_restores_the_backup_and_serves_its_rows(GoldenCoreFiles golden) throws IOException {
    NodeBuilder empty = golden.copyTo(directory).nodeIn(directory.resolve("restored"));

    String id = empty.store("rocksdb").restore(golden.backup());

    try (Node node = empty.database(id).start()) {
      node.database().run(GoldenCoreFiles::assertHasRows);
    }
  }
}
