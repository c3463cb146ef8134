// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.pawl.app.cli.Output;
import io.pawl.core.Node;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that `pawl inspect` vouches only for what it has read and authenticated, and names the
/// rest. The forgeries consist of authentic parts, which come from two forks of one history.
final class ForgedDiskTest {
  private static final String OPEN_SEGMENT = "log_inprogress_\\d+";

  private static PlantedDisk disk;
  private static Path original;
  private static Path fork;
  private static Path compactedFork;

  @TempDir private Path home;
  private Path copy;

  /// Rolls the member back, so that it writes the same positions twice.
  @BeforeAll
  static void writeTwoForks() throws IOException {
    disk = new PlantedDisk("mvstore");
    writeRows();
    Path base = keepAs("base");
    writeRows();
    fork = keepAs("fork");
    compact();
    compactedFork = keepAs("compacted-fork");
    rollBackTo(base);
    writeRows();
    original = keepAs("original");
    compact();
  }

  private static Path keepAs(String name) throws IOException {
    Path kept = disk.home.resolve(name);
    TestDirectories.copy(disk.data, kept);
    return kept;
  }

  private static void compact() {
    try (Node node = disk.start()) {
      PlantedDisk.databaseOf(node).compact();
    }
  }

  private static void writeRows() {
    try (Node node = disk.start()) {
      for (int row = 0; row < 3; row++) {
        PlantedDisk.put(node, row, 1, 20);
      }
    }
  }

  /// Changes only the member's files, so that the node does not take its directory for a copy.
  private static void rollBackTo(Path base) throws IOException {
    for (Path file : TestDirectories.listRecursively(memberIn(disk.data))) {
      if (Files.isRegularFile(file)) {
        Files.delete(file);
      }
    }
    for (Path file : TestDirectories.listRecursively(memberIn(base))) {
      if (Files.isRegularFile(file)) {
        Files.copy(file, disk.data.resolve(base.relativize(file)));
      }
    }
  }

  @AfterAll
  static void deleteDisk() throws IOException {
    disk.close();
  }

  @BeforeEach
  void copyDisk() throws IOException {
    copy = home.resolve("copy");
    TestDirectories.copy(original, copy);
  }

  private static Path memberIn(Path directory) throws IOException {
    return storeIn(directory).resolve("..").normalize();
  }

  private static Path storeIn(Path directory) throws IOException {
    return TestDirectories.largestFile(directory, "store-mvstore");
  }

  private static Path snapshotsIn(Path directory) throws IOException {
    return TestDirectories.largestFile(directory, "sm");
  }

  private static Path openSegmentIn(Path directory) throws IOException {
    return TestDirectories.largestFile(directory, OPEN_SEGMENT);
  }

  private static Output inspect(Path directory) throws IOException {
    return PlantedDisk.inspect(directory, "--kek=" + disk.kek);
  }

  @Test
  void each_fork_is_authentic_but_need_not_be_the_latest() throws IOException {
    for (Output output : List.of(inspect(copy), inspect(fork), inspect(compactedFork))) {
      assertThat(output.code()).isZero();
      assertThat(output.out())
          .contains("No damage found.", "does not mean the latest")
          .doesNotContain("Not examined");
    }
  }

  @Test
  void an_entry_of_another_fork_is_damage() throws IOException {
    byte[] own = Files.readAllBytes(openSegmentIn(copy));
    byte[] other = Files.readAllBytes(openSegmentIn(fork));
    int position = Segments.entriesOf(own).size() - 2;
    Files.write(openSegmentIn(copy), Segments.splice(own, other, position));

    Output output = inspect(copy);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out()).containsPattern("Entries \\d+ and \\d+ are from different histories");
  }

  @Test
  void a_store_of_another_fork_is_damage() throws IOException {
    TestDirectories.copy(storeIn(fork), storeIn(copy));

    Output output = inspect(copy);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out()).containsPattern("store-mvstore/\\d+: .* from different histories");
  }

  @Test
  void a_snapshot_of_another_fork_is_damage() throws IOException {
    TestDirectories.copy(disk.data, copy);
    TestDirectories.copy(snapshotsIn(compactedFork), snapshotsIn(copy));

    Output output = inspect(copy);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out()).containsPattern("sm/snapshot\\S+: The log and the state .* different");
  }

  @Test
  void a_snapshot_and_a_store_are_compared_even_without_entries() throws IOException {
    TestDirectories.copy(disk.data, copy);
    TestDirectories.copy(storeIn(compactedFork), storeIn(copy));
    Files.delete(openSegmentIn(copy));

    Output output = inspect(copy);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out()).contains("end at the same entry, but are from different histories");
  }

  @Test
  void entries_that_occur_twice_are_damage_even_without_the_kek() throws IOException {
    Files.copy(openSegmentIn(fork), Path.of(openSegmentIn(copy) + ".x"));

    Output output = PlantedDisk.inspect(copy);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out()).contains(".x overlaps an earlier segment", "pawl check-nonces");
  }

  @Test
  void a_member_beside_its_predecessor_is_named_and_gets_no_verdict() throws IOException {
    Path member = memberIn(copy);
    String id = String.valueOf(member.getFileName());
    TestDirectories.copy(member, copy.resolve("n1-00000000"));
    Path manifest = copy.resolve("pawl.internal/node");
    String self = Files.readAllLines(manifest).getFirst();
    String predecessor = self.replace(id, "n1-00000000");
    String json = "{\"predecessor\":" + predecessor + "," + self.substring(1);
    int checksum = Hashing.crc32c().hashString(json, UTF_8).asInt();
    Files.writeString(manifest, "%s\n%08x\n".formatted(json, checksum));

    assertHasNoVerdict(inspect(copy), id);
  }

  @Test
  void a_second_store_is_named_and_gets_no_verdict() throws IOException {
    Path second = storeIn(copy).resolveSibling("store-rocksdb");
    Files.createDirectories(second.resolve("1"));

    assertHasNoVerdict(inspect(copy), copy.relativize(second).toString());
  }

  /// A repair and a switch of engines leave such directories too, so they are not damage.
  private static void assertHasNoVerdict(Output output, String unread) {
    assertThat(output.code()).as("%s", output).isEqualTo(11);
    assertThat(output.out())
        .contains("Not examined: " + unread + ",", "No verdict")
        .doesNotContain("No damage found");
  }

  @Test
  void files_that_no_reader_opens_are_counted_and_have_no_key() throws IOException {
    Path segment = openSegmentIn(copy);
    Files.createFile(segment.resolveSibling("log_7-x"));
    Files.createFile(copy.resolve("notes-20270110"));
    Files.createFile(TestDirectories.largestFile(copy, "rows.mv").resolveSibling("evil"));
    Path snapshots = Files.createDirectories(segment.resolve("../../sm").normalize());
    Files.createFile(snapshots.resolve("snapshot.1_99999999999999999999"));

    Output output = inspect(copy);

    assertThat(output.code()).isZero();
    assertThat(output.out()).contains("Not examined: 4 other files");
    assertThat(output.out().lines().filter(line -> line.matches(".*(log_7-x|evil|_9{20}).*")))
        .hasSize(3)
        .allMatch(line -> line.matches("\\S+ +other +0 +-"));
  }

  @Test
  void bytes_after_the_last_entry_are_named_but_are_not_damage() throws IOException {
    Path segment = openSegmentIn(copy);
    byte[] content = Files.readAllBytes(segment);
    int end = Segments.entriesOf(content).getLast().end();
    byte[] tail = "\177FORGED".getBytes(UTF_8);
    Files.write(
        segment, ByteBuffer.allocate(end + tail.length).put(content, 0, end).put(tail).array());

    Output output = inspect(copy);

    assertThat(output.code()).isZero();
    assertThat(output.out())
        .contains("Not examined: the bytes after the last entry of " + copy.relativize(segment));
  }

  @Test
  void a_store_of_another_database_is_not_blamed_on_the_kek_alone() throws IOException {
    try (PlantedDisk other = new PlantedDisk("mvstore")) {
      other.start().close();
      TestDirectories.copy(storeIn(other.data), storeIn(copy));
    }

    assertThat(inspect(copy).out()).contains("or the store is from another database");
  }

  @Test
  void a_segment_that_is_a_link_is_not_followed() throws IOException {
    Path segment = openSegmentIn(copy);
    Path outside = Files.move(segment, home.resolve("outside"));
    Files.createSymbolicLink(segment, outside);

    Output output = inspect(copy);

    assertThat(output.out())
        .contains("is a symbolic link", "n1 epoch 0 #1")
        .doesNotContain("n1 epoch 1 #1");
  }
}
