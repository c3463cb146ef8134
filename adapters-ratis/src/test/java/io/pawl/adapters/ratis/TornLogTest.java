// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.stored.LogVisitor;
import io.pawl.adapters.ratis.stored.StoredEntry;
import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Recovery from a power failure, which can persist any subset of the pages that were not yet
 * synced.
 */
@Execution(ExecutionMode.CONCURRENT)
final class TornLogTest {
  private static final int PROPOSALS = 6;
  private static final int HEADER_LENGTH = 8;

  @TempDir Path directory;
  private TestCluster cluster;
  private MemoryApplier store;

  /** The content of the open segment, captured while the member was running. */
  private byte[] original;

  /** The end offset of each entry in the segment, by log index. */
  private List<Integer> ends;

  @BeforeEach
  void write() throws IOException {
    cluster = TestCluster.started(directory, 1);
    for (int number = 1; number <= PROPOSALS; number++) {
      cluster.append(number);
    }
    original = Files.readAllBytes(segment("log_inprogress_"));
    ends = ends(original);
    store = cluster.applier("n1");
    cluster.stop("n1");
  }

  private static List<Integer> ends(byte[] segment) throws IOException {
    List<Integer> ends = new ArrayList<>();
    int offset = HEADER_LENGTH;
    while (segment[offset] != 0) {
      CodedInputStream in = CodedInputStream.newInstance(segment, offset, segment.length - offset);
      int length = in.readRawVarint32();
      offset += in.getTotalBytesRead() + length + Integer.BYTES;
      ends.add(offset);
    }
    return ends;
  }

  private Path segment(String prefix) throws IOException {
    try (Stream<Path> files = Files.list(log().directory().resolve(StoredLog.SEGMENT_DIRECTORY))) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).startsWith(prefix))
          .findFirst()
          .orElseThrow();
    }
  }

  private StoredLog log() {
    return new StoredLog(
        RaftDirectory.of(cluster.directory("n1"), TestCluster.CLUSTER).directory());
  }

  /** Returns the end offset of an entry, counting back from the last. */
  private int end(int fromLast) {
    return ends.get(ends.size() - 1 - fromLast);
  }

  @Test
  void an_entry_torn_at_any_byte_is_truncated() throws IOException {
    Path segment = segment("log_inprogress_");
    long applied = ends.size() - 3L;
    for (int cut = end(2); cut < end(0); cut++) {
      byte[] zeroes = Arrays.copyOf(Arrays.copyOf(original, cut), original.length);
      byte[] garbage = zeroes.clone();
      Arrays.fill(garbage, cut, garbage.length, (byte) 0x5a);
      for (byte[] torn : List.of(Arrays.copyOf(original, cut), zeroes, garbage)) {
        Files.write(segment, torn);

        log().truncateTornWrite(0, applied);

        byte[] repaired = Files.readAllBytes(segment);
        int intactLength = intactLength(torn);
        assertThat(ends(Arrays.copyOf(repaired, repaired.length + 1))).endsWith(intactLength);
        assertThat(repaired).startsWith(Arrays.copyOf(original, intactLength));
      }
    }
  }

  @Test
  void a_torn_segment_is_not_truncated_through_a_symlink() throws IOException {
    Path segment = segment("log_inprogress_");
    byte[] torn = Arrays.copyOf(original, end(0) - 1);
    Path victim = Files.write(directory.resolve("victim"), torn);
    Files.delete(segment);
    Files.createSymbolicLink(segment, victim);

    assertThatThrownBy(() -> log().truncateTornWrite(0, 0)).isInstanceOf(IOException.class);

    assertThat(victim).hasBinaryContent(torn);
  }

  /** Returns the end offset of the last intact entry. */
  private int intactLength(byte[] torn) {
    return ends.stream()
        .filter(end -> end <= torn.length && Arrays.equals(original, 0, end, torn, 0, end))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  @Test
  void the_log_is_truncated_at_a_lost_page_even_if_intact_entries_follow() throws IOException {
    Path segment = segment("log_inprogress_");
    byte[] torn = original.clone();
    Arrays.fill(torn, end(2), end(1), (byte) 0);
    Files.write(segment, torn);

    assertThatThrownBy(() -> log().truncateTornWrite(0, ends.size() - 2L))
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(Sentinel.LOG_DAMAGED));
    assertThat(segment).hasBinaryContent(torn);

    log().truncateTornWrite(0, ends.size() - 3L);
    assertThat(segment).hasBinaryContent(Arrays.copyOf(original, end(2)));
  }

  /** Zeroed bytes are indistinguishable from the end of the log. */
  @Test
  void a_log_missing_applied_entries_is_corrupted_unless_a_snapshot_covers_them()
      throws IOException {
    byte[] zeroed = original.clone();
    Arrays.fill(zeroed, end(1), end(0), (byte) 0);
    Files.write(segment("log_inprogress_"), zeroed);

    assertCorruptionIsReported(store);
    assertThat(segment("log_inprogress_")).hasBinaryContent(zeroed);
    log().truncateTornWrite(ends.size() - 1L, ends.size() - 1L);

    // Ratis resumes after the snapshot, so keeping this segment would leave a gap in it.
    assertThat(log().directory().resolve(StoredLog.SEGMENT_DIRECTORY))
        .isDirectoryNotContaining("glob:**log_inprogress_*");
  }

  @Test
  void a_member_starts_with_a_torn_entry_unless_it_was_applied() throws IOException {
    byte[] torn = original.clone();
    Arrays.fill(torn, end(0) - 20, end(0), (byte) 0);
    Files.write(segment("log_inprogress_"), torn);

    assertCorruptionIsReported(store);
    cluster.start("n1", store.afterCrash());
    cluster.append(PROPOSALS + 1L);

    assertThat(cluster.applier("n1").proposals()).containsExactly(1L, 2L, 3L, 4L, 5L, 7L);
    cluster.close();
  }

  /** This happens when the log of a running member is read. */
  @Test
  void a_reader_visits_each_entry_once_even_if_the_segment_rolls_during_the_scan()
      throws IOException {
    Path open = segment("log_inprogress_");
    Files.write(open, Arrays.copyOf(original, end(2)));
    Path closed = open.resolveSibling("log_0-" + (ends.size() - 1));
    List<Long> indexes = new ArrayList<>();

    log()
        .read(
            new LogVisitor() {
              @Override
              public void entry(StoredEntry entry) {
                indexes.add(entry.index());
                if (indexes.size() == ends.size() - 2) {
                  close(open, closed);
                }
              }

              @Override
              public void damaged(long offset, String reason) {
                throw new AssertionError(reason);
              }
            });

    assertThat(indexes).isEqualTo(LongStream.range(0, ends.size()).boxed().toList());
  }

  private void close(Path open, Path closed) {
    try {
      // The reader keeps its handle on the deleted file, which lacks the remaining entries.
      Files.delete(open);
      Files.write(closed, original);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void a_missing_segment_is_reported() throws IOException {
    Path open = segment("log_inprogress_");
    Files.move(open, open.resolveSibling("log_0-" + (ends.size() - 1)));
    Files.write(open.resolveSibling("log_inprogress_" + (ends.size() + 5)), new byte[0]);

    assertThatThrownBy(
            () ->
                RatisLog.replay(
                    cluster.directory("n1"), TestCluster.CLUSTER, store, cluster.cipher("n1")))
        .hasMessageContaining("Entries " + ends.size() + " to");
  }

  @Test
  void a_corrupted_closed_segment_is_reported_and_left_unchanged() throws IOException {
    cluster.start("n1", store);
    cluster.append(PROPOSALS + 1L);
    cluster.stop("n1");
    Path closed = segment("log_0-");
    byte[] corrupted = Files.readAllBytes(closed);
    corrupted[end(0) - 10]++;
    Files.write(closed, corrupted);

    assertCorruptionIsReported(new MemoryApplier());
    assertThat(closed).hasBinaryContent(corrupted);
  }

  @Test
  void a_log_whose_last_segment_is_missing_is_corrupted_if_that_was_applied() throws IOException {
    cluster.start("n1", store);
    cluster.append(PROPOSALS + 1L);
    cluster.stop("n1");
    Files.delete(segment("log_inprogress_"));

    assertCorruptionIsReported(store);
  }

  private void assertCorruptionIsReported(MemoryApplier applier) {
    assertThatThrownBy(() -> cluster.start("n1", applier))
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(Sentinel.LOG_DAMAGED));
  }
}
