// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.LogPosition;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class SnapshotDirectoryTest {
  @TempDir Path groupDirectory;
  private SnapshotDirectory directory = new SnapshotDirectory(Path.of(""));

  @BeforeEach
  void open() throws IOException {
    directory = new SnapshotDirectory(groupDirectory);
    directory.open();
  }

  @Test
  void a_published_snapshot_is_named_after_its_position_and_has_a_digest() throws IOException {
    directory.publish(tempFile("seven"), new LogPosition(2, 7));

    Path file = directory.newest().orElseThrow();
    assertThat(file).hasFileName("snapshot.2_7").hasContent("seven");
    assertThat(requireNonNull(directory.getLatestSnapshot()).getFile().getFileDigest())
        .isEqualTo(MD5FileUtil.computeMd5ForFile(file.toFile()));
  }

  @Test
  @Tag("long")
  void a_snapshot_may_exceed_two_gibibytes() throws IOException {
    Path sparse = tempFile("");
    try (RandomAccessFile file = new RandomAccessFile(sparse.toFile(), "rw")) {
      file.setLength(Integer.MAX_VALUE + 2L);
    }

    directory.publish(sparse, new LogPosition(1, 7));

    assertThat(names()).containsExactlyInAnyOrder("snapshot.1_7", "snapshot.1_7.md5");
  }

  @Test
  void a_snapshot_older_than_the_installed_one_is_ignored() throws IOException {
    directory.publish(tempFile("received"), new LogPosition(2, 1000));
    directory.publish(tempFile("late"), new LogPosition(2, 700));

    assertThat(names()).containsExactlyInAnyOrder("snapshot.2_1000", "snapshot.2_1000.md5");
  }

  @Test
  void cleanup_keeps_only_the_latest_snapshot() throws IOException {
    for (int index = 9; index <= 11; index++) {
      directory.publish(tempFile("n" + index), new LogPosition(1, index));
    }

    directory.deleteOldSnapshots();

    assertThat(names()).containsExactlyInAnyOrder("snapshot.1_11", "snapshot.1_11.md5");
  }

  private List<String> names() throws IOException {
    try (var files = Files.list(groupDirectory.resolve("sm"))) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }

  private Path tempFile(String content) throws IOException {
    return Files.writeString(groupDirectory.resolve("written"), content);
  }
}
