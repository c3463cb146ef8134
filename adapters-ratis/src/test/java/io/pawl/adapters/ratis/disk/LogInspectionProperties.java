// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Ints;
import io.pawl.domain.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Damages a log with entries 1 to 5 in a closed segment, and 6 to 12 in the open one.
final class LogInspectionProperties {
  private static final int FIRST_OPEN = 6;
  private static final int LAST = 12;
  private static final int HEADER = StoredLog.SEGMENT_HEADER.length();
  private static final int ENTRY = frame(1).length;

  @SuppressWarnings("NullAway.Init") // Assigned before each try.
  private StoredLog log;

  enum Damage {
    FLIPPED_BIT,
    ZEROS,
    GARBAGE
  }

  @BeforeTry
  void writeLog() throws IOException {
    log = new StoredLog(Files.createTempDirectory("pawl-log"));
    Files.createDirectory(log.directory().resolve(StoredLog.SEGMENT_DIRECTORY));
    Files.write(fileOf(1), segment(1, FIRST_OPEN - 1));
    Files.write(fileOf(LAST), Arrays.copyOf(segment(FIRST_OPEN, LAST), 4096));
  }

  @AfterTry
  void deleteLog() throws IOException {
    MoreFiles.deleteRecursively(log.directory(), RecursiveDeleteOption.ALLOW_INSECURE);
  }

  @Property(tries = 300)
  void damage_is_corruption_exactly_if_it_hits_a_synced_entry_that_the_store_lacks(
      @ForAll @IntRange(min = 0, max = LAST) int held,
      @ForAll @IntRange(min = FIRST_OPEN - 1, max = LAST) int mark,
      @ForAll @IntRange(min = 1, max = LAST) int damaged,
      @ForAll @IntRange(max = 1000) int position,
      @ForAll Damage damage)
      throws IOException {
    int synced = Math.max(held, mark);
    log.syncMark().write(synced);
    damage(damaged, position % ENTRY, damage);
    byte[] file = Files.readAllBytes(fileOf(damaged));
    Bytes cut =
        damaged <= held
            ? Bytes.wrap(file).prefix(offsetOf(damaged) + ENTRY)
            : Bytes.wrap(file).suffix(offsetOf(damaged));

    LogInspection inspection = inspect(held);

    assertThat(inspection.isComplete()).isEqualTo(damaged <= held || damaged > synced);
    if (inspection.isComplete()) {
      inspection.repair();
      assertThat(indexes())
          .isEqualTo(damaged <= held ? range(damaged + 1, LAST) : range(1, damaged - 1));
      assertThat(keptSegments())
          .singleElement()
          .matches(kept -> kept.toHex().contains(cut.toHex()));
    }
  }

  /// A power failure can persist any subset of the pages that were not yet synced.
  @Property
  void a_segment_that_is_cut_at_any_byte_keeps_its_complete_entries_if_the_mark_allows(
      @ForAll @IntRange(max = 1000) int position,
      @ForAll @IntRange(min = FIRST_OPEN - 1, max = LAST) int mark)
      throws IOException {
    byte[] open = segment(FIRST_OPEN, LAST);
    int length = position % open.length;
    Files.write(fileOf(LAST), Arrays.copyOf(open, length));
    log.syncMark().write(mark);
    int last = FIRST_OPEN - 1 + Math.max(0, length - HEADER) / ENTRY;

    LogInspection inspection = inspect(0);

    assertThat(inspection.isComplete()).isEqualTo(last >= mark);
    if (inspection.isComplete()) {
      inspection.repair();
      assertThat(indexes()).isEqualTo(range(1, last));
    }
  }

  @Example
  void a_repair_resumes_after_a_crash_between_rewriting_and_renaming_a_segment()
      throws IOException {
    Files.write(fileOf(1), segment(3, FIRST_OPEN - 1));

    inspect(2).repair();

    assertThat(indexes()).isEqualTo(range(3, LAST));
  }

  /// A crash could leave such a file behind, and the next start would take it for the log.
  @Example
  void a_repair_creates_no_temporary_file_that_is_named_like_a_segment()
      throws IOException, InterruptedException {
    damage(FIRST_OPEN + 1, 10, Damage.FLIPPED_BIT);
    Path segments = log.directory().resolve(StoredLog.SEGMENT_DIRECTORY);
    List<String> created = new ArrayList<>();
    try (WatchService watcher = segments.getFileSystem().newWatchService()) {
      segments.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);

      inspect(FIRST_OPEN + 1).repair();

      while (!created.contains("sync-mark")) {
        WatchKey events = watcher.take();
        events.pollEvents().forEach(event -> created.add(String.valueOf(event.context())));
        events.reset();
      }
    }
    assertThat(created).noneMatch(name -> name.matches("log_.*\\..*"));
  }

  @Example
  void without_a_mark_damage_is_corruption_if_its_segment_is_closed() throws IOException {
    damage(FIRST_OPEN - 1, 10, Damage.FLIPPED_BIT);

    assertThat(inspect(0).isComplete()).isFalse();
  }

  @Example
  void without_a_mark_damage_is_corruption_if_more_entries_follow_than_can_be_unsynced()
      throws IOException {
    for (int following : List.of(127, 128)) {
      Files.write(fileOf(LAST), segment(FIRST_OPEN, FIRST_OPEN + following));
      damage(FIRST_OPEN, 10, Damage.FLIPPED_BIT);

      assertThat(inspect(0).isComplete()).isEqualTo(following < LogInspection.MAX_UNSYNCED_ENTRIES);
    }
  }

  @Example
  void only_the_latest_damaged_segments_are_kept() throws IOException {
    for (int i = 0; i < 20; i++) {
      Files.write(fileOf(LAST), Arrays.copyOf(segment(FIRST_OPEN, LAST), HEADER + ENTRY + 1 + i));
      inspect(0).repair();
    }

    assertThat(keptSegments()).hasSizeBetween(1, 8);
    log.discarded().clear();
    assertThat(keptSegments()).isEmpty();
  }

  private LogInspection inspect(long held) throws IOException {
    return LogInspection.of(log, held, entry -> {});
  }

  private void damage(int index, int offset, Damage damage) throws IOException {
    byte[] bytes = Files.readAllBytes(fileOf(index));
    int start = offsetOf(index);
    switch (damage) {
      case FLIPPED_BIT -> bytes[start + offset] ^= (byte) (1 << offset % Byte.SIZE);
      // A last entry that is all zeros leaves no bytes to keep.
      case ZEROS ->
          Arrays.fill(bytes, start, start + Math.min(offset + 1, ENTRY - Integer.BYTES), (byte) 0);
      case GARBAGE -> Arrays.fill(bytes, start, start + offset + 1, (byte) 0xa5);
    }
    Files.write(fileOf(index), bytes);
  }

  private static int offsetOf(int index) {
    return HEADER + ENTRY * (index - (index < FIRST_OPEN ? 1 : FIRST_OPEN));
  }

  private Path fileOf(int index) {
    return log.directory()
        .resolve(StoredLog.SEGMENT_DIRECTORY)
        .resolve(index < FIRST_OPEN ? "log_1-5" : "log_inprogress_6");
  }

  private static byte[] segment(int first, int last) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(StoredLog.SEGMENT_HEADER.toArray());
    range(first, last).forEach(index -> out.writeBytes(frame(index)));
    return out.toByteArray();
  }

  private static byte[] frame(long index) {
    byte[] entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(index)
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("data")))
            .build()
            .toByteArray();
    Bytes framed = Bytes.wrap(new byte[] {(byte) entry.length}).concat(Bytes.wrap(entry));
    return framed.concat(Bytes.wrap(Ints.toByteArray((int) framed.crc32c()))).toArray();
  }

  private static List<Long> range(int first, int last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  /// Reads the log as strictly as Ratis does.
  private List<Long> indexes() throws IOException {
    List<Long> indexes = new ArrayList<>();
    LogReader.read(
        log,
        new LogVisitor() {
          @Override
          public void entry(StoredEntry entry) {
            indexes.add(entry.index());
          }

          @Override
          public void damaged(long offset, String reason) {
            throw new AssertionError(reason);
          }
        });
    return indexes;
  }

  private List<Bytes> keptSegments() throws IOException {
    List<Bytes> segments = new ArrayList<>();
    for (Path copy : MoreFiles.listFiles(log.discarded().directory())) {
      try (InputStream in = new GZIPInputStream(Files.newInputStream(copy))) {
        segments.add(Bytes.wrap(in.readAllBytes()));
      }
    }
    return segments;
  }
}
