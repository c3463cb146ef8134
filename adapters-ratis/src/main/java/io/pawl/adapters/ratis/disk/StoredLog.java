// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import com.google.common.io.MoreFiles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.disk.SegmentReader.End;
import io.pawl.adapters.ratis.disk.SegmentReader.Finding;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogFiles;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// The on-disk log of one Raft group. Reading takes no lock and modifies nothing, so it is safe
/// while the server is running.
///
/// Ratis' own reader is not safe for this, because it deletes any empty segment it finds.
public record StoredLog(Path directory) {
  /// The subdirectory of a group directory that holds the segments.
  public static final String SEGMENT_DIRECTORY = "current";

  /// The magic number at the start of every segment.
  public static final Bytes SEGMENT_HEADER = Bytes.utf8(SegmentReader.HEADER);

  /// Each search for the next intact entry reads the rest of the segment.
  private static final int MAX_SALVAGED_FLAWS = 16;

  /// Locates a member's log. The id of the Raft group is that of the cluster.
  public static StoredLog of(LogFiles files) {
    UUID group = new UUID(files.cluster().high(), files.cluster().low());
    return new StoredLog(files.directory().resolve(group.toString()));
  }

  /// Returns the log of a running division.
  public static StoredLog of(RaftServer.Division division) {
    return new StoredLog(division.getRaftStorage().getStorageDir().getRoot().toPath());
  }

  /// Reads a single segment file, which may be in any directory.
  ///
  /// @return false if the file is not named like a segment. The name supplies the first index, so
  ///   the file cannot be read without it
  public static boolean readSegment(Path file, LogVisitor visitor) throws IOException {
    Optional<Segment> segment = Segment.of(file);
    if (segment.isPresent()) {
      read(segment.get(), 0, visitor);
    }
    return segment.isPresent();
  }

  /// Like [#readSegment], for a log that nobody writes to. After damage, it continues with the next
  /// intact entry.
  public static boolean salvageSegment(Path file, LogVisitor visitor) throws IOException {
    Optional<Segment> segment = Segment.of(file);
    if (segment.isEmpty()) {
      return false;
    }
    try (SegmentReader reader = new SegmentReader(file, segment.get().first())) {
      for (int flaws = 0; flaws < MAX_SALVAGED_FLAWS; flaws++) {
        End end = reader.read(entry -> visitor.entry(new StoredEntry(entry)));
        if (!reportFlaw(segment.get(), reader, end, visitor) || !reader.skipToIntactEntry()) {
          return true;
        }
      }
      visitor.damaged(reader.offset(), "The rest is skipped, because there is too much damage.");
      return true;
    }
  }

  /// Returns the files of the segments, in the order of their entries.
  public List<Path> segmentFiles() throws IOException {
    return segments().stream().map(Segment::file).toList();
  }

  /// Streams the whole log, visiting each entry once.
  public void read(LogVisitor visitor) throws IOException {
    long next = 0;
    Optional<Segment> last = Optional.empty();
    Optional<Segment> segment = segmentFrom(next);
    while (segment.isPresent() && !segment.equals(last)) {
      try {
        long first = segment.get().first();
        if (first > next && firstIndex().orElse(next) < next) {
          String gap =
              "Entries %s to %s are missing after this segment.".formatted(next, first - 1);
          visitor.damaged(/* offset= */ 0, gap);
        }
        next = read(segment.get(), next, visitor);
        last = segment;
      } catch (NoSuchFileException _) {
        // Ratis has just purged the segment, or closed and thereby renamed it.
      }
      segment = segmentFrom(next);
    }
  }

  /// The id of the Raft group, which Ratis names the directory after.
  public UUID group() {
    return UUID.fromString(String.valueOf(directory.getFileName()));
  }

  public boolean exists() {
    return Files.isDirectory(directory.resolve(SEGMENT_DIRECTORY));
  }

  public SyncMark syncMark() {
    return new SyncMark(directory.resolve(SEGMENT_DIRECTORY).resolve("sync-mark"));
  }

  public DiscardedSegments discarded() {
    return new DiscardedSegments(directory.resolve("discarded"));
  }

  public VoteFile voteFile() {
    return new VoteFile(directory.resolve(SEGMENT_DIRECTORY).resolve("raft-meta"));
  }

  /// The file in which Ratis keeps the configuration, because the log may be purged.
  public Path configurationFile() {
    return directory.resolve(SEGMENT_DIRECTORY).resolve("raft-meta.conf");
  }

  /// The file in which Ratis keeps a new group's members until it has a configuration entry.
  public Path bootstrapFile() {
    return directory.resolve(SEGMENT_DIRECTORY).resolve("raft-meta.bootstrap");
  }

  /// Reads the [#configurationFile], if there is one. Ratis leaves it empty if the disk is full,
  /// and the entry is then still in the log.
  ///
  /// @throws InvalidProtocolBufferException if it is malformed
  public Optional<StoredEntry> readConfiguration() throws IOException {
    Path file = configurationFile();
    return Files.exists(file) && Files.size(file) > 0
        ? Optional.of(new StoredEntry(LogEntryProto.parseFrom(SectorReader.readAll(file))))
        : Optional.empty();
  }

  /// Durably replaces the [#configurationFile].
  public void writeConfiguration(LogEntryProto entry) throws IOException {
    DurableFile.replace(configurationFile(), Bytes.wrap(entry.toByteArray()));
  }

  /// Durably replaces the [#configurationFile], unless it is at least as recent.
  public void advanceConfiguration(LogEntryProto entry) throws IOException {
    Optional<TermIndex> stored = readConfiguration().map(it -> TermIndex.valueOf(it.proto()));
    if (stored.isEmpty() || stored.get().compareTo(TermIndex.valueOf(entry)) < 0) {
      writeConfiguration(entry);
    }
  }

  /// Makes the configuration that Ratis has just written durable. Ratis does not sync the
  /// directory.
  public void syncConfiguration() throws IOException {
    DurableFile.sync(directory.resolve(SEGMENT_DIRECTORY));
  }

  /// Returns the first segment that may contain this index or a later one.
  private Optional<Segment> segmentFrom(long index) throws IOException {
    return segments().stream().filter(segment -> segment.last() >= index).findFirst();
  }

  /// Returns the index of the first entry, or empty if there are no segments.
  public OptionalLong firstIndex() throws IOException {
    return exists()
        ? segments().stream().mapToLong(Segment::first).findFirst()
        : OptionalLong.empty();
  }

  /// Returns whether a segment ends before this index, judging by its name or by its successor.
  public boolean hasSegmentBefore(long index) throws IOException {
    List<Segment> begun = segments().stream().filter(segment -> segment.first() <= index).toList();
    return begun.size() > 1 || begun.stream().anyMatch(segment -> segment.last() < index);
  }

  /// Returns the size in bytes of the segments that may have entries after this index.
  public long sizeAfter(long index) throws IOException {
    long size = 0;
    for (Segment segment : segments()) {
      if (segment.last() > index) {
        size += Files.size(segment.file());
      }
    }
    return size;
  }

  /// Lists until the result is stable, because a listing can miss a file that is being renamed.
  List<Segment> segments() throws IOException {
    List<Segment> previous = List.of();
    List<Segment> found = listSegments();
    while (!found.equals(previous)) {
      previous = found;
      found = listSegments();
    }
    return found;
  }

  private List<Segment> listSegments() throws IOException {
    return MoreFiles.listFiles(directory.resolve(SEGMENT_DIRECTORY)).stream()
        .filter(Files::isRegularFile)
        .flatMap(file -> Segment.of(file).stream())
        .sorted(Segment.ORDER)
        .toList();
  }

  /// Reads the entries of a segment.
  ///
  /// @param from the lowest index to visit
  /// @return the index after the last entry
  private static long read(Segment segment, long from, LogVisitor visitor) throws IOException {
    Consumer<LogEntryProto> entries =
        entry -> {
          if (entry.getIndex() >= from) {
            visitor.entry(new StoredEntry(entry));
          }
        };
    try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
      visitor.segment(segment.name());
      End end = reader.read(entries);
      long previous = -1;
      while (segment.isOpen() && end.finding() == Finding.DAMAGED && end.offset() > previous) {
        // The read may have raced with a write, which has finished by now.
        previous = end.offset();
        end = reader.read(entries);
      }
      reportFlaw(segment, reader, end, visitor);
      return segment.isOpen() ? reader.nextIndex() : segment.last() + 1;
    }
  }

  /// Tells the visitor if a read has ended too early, and returns whether it has.
  @CanIgnoreReturnValue
  private static boolean reportFlaw(
      Segment segment, SegmentReader reader, End end, LogVisitor visitor) {
    if (end.finding() == Finding.DAMAGED || end.finding().isUnreadable()) {
      visitor.damaged(end.offset(), end.reason());
      return true;
    }
    if (!segment.isOpen() && reader.nextIndex() <= segment.last()) {
      visitor.damaged(
          end.offset(),
          "Segment is truncated: entries %s to %s are missing."
              .formatted(reader.nextIndex(), segment.last()));
      return true;
    }
    return false;
  }
}
