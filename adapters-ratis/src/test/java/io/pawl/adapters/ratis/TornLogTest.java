// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.disk.LogReader;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.testkit.Deadline;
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

/// Starts a real member whose log is torn or corrupt. See also `LogInspectionProperties`.
@Execution(ExecutionMode.CONCURRENT)
final class TornLogTest {
  private static final int PROPOSALS = 6;
  private static final int HEADER_LENGTH = 8;

  @TempDir Path directory;
  private TestCluster cluster;
  private MemoryApplier store;

  /// The content of the open segment, captured while the member was running.
  private byte[] original;

  /// The end offset of each entry in the segment, by log index.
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
    return new StoredLog(RaftDirectory.of(cluster.files("n1")).directory());
  }

  /// Returns the end offset of an entry, counting back from the last.
  private int end(int fromLast) {
    return ends.get(ends.size() - 1 - fromLast);
  }

  /// Zeroed bytes are indistinguishable from the end of the log.
  @Test
  void a_synced_entry_that_is_zeroed_is_corruption_unless_the_store_holds_it() throws IOException {
    byte[] zeroed = original.clone();
    Arrays.fill(zeroed, end(1), end(0), (byte) 0);
    Files.write(segment("log_inprogress_"), zeroed);

    assertCorruptionIsReported(store.afterCrash());
    assertThat(segment("log_inprogress_")).hasBinaryContent(zeroed);

    assertStartsAndAppends(store, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
  }

  @Test
  void a_member_starts_with_a_torn_entry_that_was_never_synced() throws IOException {
    byte[] torn = original.clone();
    Arrays.fill(torn, end(0) - 20, end(0), (byte) 0);
    Files.write(segment("log_inprogress_"), torn);
    log().syncMark().write(ends.size() - 2L);

    assertCorruptionIsReported(store);

    assertStartsAndAppends(store.afterCrash(), 1L, 2L, 3L, 4L, 5L, 7L);
  }

  /// Also rebuilds the store, which shows that the snapshot and the log cover everything.
  private void assertStartsAndAppends(MemoryApplier applier, Long... expected) {
    cluster.start("n1", applier);
    cluster.append(PROPOSALS + 1L);
    cluster.stop("n1");
    cluster.start("n1", new MemoryApplier());
    Deadline.await(() -> cluster.applier("n1").proposals().size() >= expected.length);
    assertThat(cluster.applier("n1").proposals()).containsExactly(expected);
    cluster.close();
  }

  /// This happens when the log of a running member is read.
  @Test
  void a_reader_visits_each_entry_once_even_if_the_segment_rolls_during_the_scan()
      throws IOException {
    Path open = segment("log_inprogress_");
    Files.write(open, Arrays.copyOf(original, end(2)));
    Path closed = open.resolveSibling("log_0-" + (ends.size() - 1));
    List<Long> indexes = new ArrayList<>();

    LogReader.read(
        log(),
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

    assertThatThrownBy(() ->
            new OfflineLog(cluster.directory("n1"), TestCluster.CLUSTER)
                .replay(store, store, cluster.cipher("n1")))
        .hasMessageContaining("Entry " + ends.size() + " is corrupt or missing");
  }

  @Test
  void a_corrupted_closed_segment_is_left_unchanged_unless_the_store_holds_its_entries()
      throws IOException {
    cluster.start("n1", store);
    cluster.append(PROPOSALS + 1L);
    cluster.stop("n1");
    Path closed = segment("log_0-");
    byte[] corrupted = Files.readAllBytes(closed);
    corrupted[end(0) - 10]++;
    Files.write(closed, corrupted);

    assertCorruptionIsReported(new MemoryApplier());
    assertThat(closed).hasBinaryContent(corrupted);

    assertStartsAndAppends(store, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 7L);
  }

  @Test
  void a_log_whose_last_segment_is_missing_is_corrupted_even_without_a_mark_if_that_was_applied()
      throws IOException {
    cluster.start("n1", store);
    cluster.append(PROPOSALS + 1L);
    cluster.stop("n1");
    Files.delete(segment("log_inprogress_"));
    assertCorruptionIsReported(new MemoryApplier());

    Files.delete(log().syncMark().file());

    assertCorruptionIsReported(store);
  }

  private void assertCorruptionIsReported(MemoryApplier applier) {
    assertThatThrownBy(() -> cluster.start("n1", applier))
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(LogError.LOG_DAMAGED));
  }
}
