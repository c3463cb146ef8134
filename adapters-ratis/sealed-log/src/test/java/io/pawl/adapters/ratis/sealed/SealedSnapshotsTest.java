// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static io.pawl.adapters.ratis.sealed.Faults.assertFault;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.KeyWrap;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SealedSnapshotsTest {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(3, 4));
  private static final TermIndex POSITION = TermIndex.valueOf(2, 40);
  private static final String SECRET = "unmistakable";
  private static final int SEGMENT = 64 << 10;

  /** The magic number and the wrapped key. */
  private static final int HEADER_LENGTH = 23 + Short.BYTES + KeyWrap.LENGTH;

  private final TestKek kek = new TestKek(1);
  private final SealedSnapshots requiring = member(GROUP, Mode.REQUIRING);
  @TempDir Path directory;

  private SealedSnapshots member(RaftGroupId group, Mode mode) {
    BaseStateMachine application =
        new BaseStateMachine() {
          @Override
          public RaftGroupId getGroupId() {
            return group;
          }
        };
    return new SealedSnapshots(application, new KekCipher(kek), mode);
  }

  private Path write(SealedSnapshots snapshots, String content) throws IOException {
    Path file = directory.resolve("snapshot.2_40");
    snapshots.write(file, POSITION, out -> out.write(content.getBytes(UTF_8)));
    return file;
  }

  private static String read(SealedSnapshots snapshots, Path file) throws IOException {
    try (InputStream in = snapshots.read(file, POSITION)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_member_in_any_mode_reads_what_another_has_encrypted(Mode mode) throws IOException {
    for (String content : List.of("", SECRET, SECRET.repeat(SEGMENT / 4))) {
      Path file = write(member(GROUP, Mode.SEALING), content);

      assertThat(TestGroup.filesContaining(SECRET, directory)).isEmpty();
      assertThat(read(member(GROUP, mode), file)).isEqualTo(content);
    }
  }

  @Test
  void plaintext_is_written_and_read_only_during_the_migration() throws IOException {
    Path file = write(member(GROUP, Mode.OPENING), SECRET);

    assertThat(file).hasContent(SECRET);
    assertThat(read(member(GROUP, Mode.OPENING), file)).isEqualTo(SECRET);
    assertThat(read(member(GROUP, Mode.SEALING), file)).isEqualTo(SECRET);
    assertFault(() -> requiring.read(file, POSITION), Sentinel.SNAPSHOT_PLAIN);
  }

  @Test
  void a_file_of_any_other_length_is_rejected_before_it_is_read() throws IOException {
    Path file = write(requiring, "x".repeat(2 * SEGMENT));
    byte[] original = Files.readAllBytes(file);
    int boundary = HEADER_LENGTH + SEGMENT;
    IntStream lengths =
        Stream.of(
                IntStream.range(0, HEADER_LENGTH + 60),
                IntStream.of(boundary - 1, boundary, boundary + 1, boundary + SEGMENT),
                IntStream.of(original.length - 1, original.length + 1))
            .flatMapToInt(range -> range);

    for (int length : lengths.toArray()) {
      Files.write(file, Arrays.copyOf(original, length));
      assertFault(
          () -> requiring.read(file, POSITION),
          length < 23 ? Sentinel.SNAPSHOT_PLAIN : Sentinel.SNAPSHOT_MALFORMED);
    }
  }

  @Test
  void a_modified_file_is_rejected() throws IOException {
    Path file = write(requiring, SECRET);
    byte[] original = Files.readAllBytes(file);

    for (int i = HEADER_LENGTH; i < original.length; i++) {
      byte[] modified = original.clone();
      modified[i] ^= 1;
      Files.write(file, modified);
      assertFault(() -> requiring.read(file, POSITION), Sentinel.SNAPSHOT_MALFORMED);
    }
  }

  @Test
  void a_file_is_bound_to_its_group_position_and_name() throws IOException {
    Path file = write(requiring, SECRET);
    Path renamed = Files.copy(file, directory.resolve("snapshot.2_41"));
    SealedSnapshots otherGroup = member(RaftGroupId.valueOf(new UUID(3, 5)), Mode.REQUIRING);

    assertFault(() -> otherGroup.read(file, POSITION), Sentinel.SNAPSHOT_MALFORMED);
    assertFault(() -> requiring.read(file, TermIndex.valueOf(3, 40)), Sentinel.SNAPSHOT_MALFORMED);
    assertFault(() -> requiring.read(file, TermIndex.valueOf(2, 41)), Sentinel.SNAPSHOT_MALFORMED);
    assertFault(() -> requiring.read(renamed, POSITION), Sentinel.SNAPSHOT_MALFORMED);
  }

  @Test
  void a_failed_write_leaves_no_file_even_if_the_stream_was_closed() {
    assertThatIOException()
        .isThrownBy(
            () ->
                requiring.write(
                    directory.resolve("snapshot.2_40"),
                    POSITION,
                    out -> {
                      try (out) {
                        out.write(1);
                        throw new IOException("Failed halfway.");
                      }
                    }));

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void a_kek_outage_does_not_prevent_writing_and_is_not_reported_as_corruption()
      throws IOException {
    SealedSnapshots other = member(GROUP, Mode.REQUIRING);
    kek.isAvailable = false;
    Path file = write(other, SECRET);

    assertFault(() -> requiring.read(file, POSITION), Sentinel.KEK_UNAVAILABLE);

    kek.isAvailable = true;
    assertThat(read(requiring, file)).isEqualTo(SECRET);
  }
}
