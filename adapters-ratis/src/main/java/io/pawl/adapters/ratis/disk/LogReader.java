// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.adapters.ratis.disk.SegmentReader.End;
import io.pawl.adapters.ratis.disk.SegmentReader.Finding;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Passes the entries in segment files to a [LogVisitor], and reports any damage to it.
///
/// Ratis' own reader deletes any empty segment that it finds, so it is unsafe while the server is
/// running. This reader takes no lock and modifies nothing. It expects the server to append to,
/// rename and purge segments at any time.
public final class LogReader {
  /// Limits the cost of a [#salvage], because each search for the next intact entry reads the rest
  /// of the segment.
  private static final int MAX_SALVAGED_FLAWS = 16;

  private final LogVisitor visitor;

  /// The index after the segments read so far. A segment that is renamed is read a second time, and
  /// its entries below this index are then skipped.
  private long nextIndex;

  /// The offset at which the entries of the latest segment ended.
  private long endOffset;

  private LogReader(LogVisitor visitor) {
    this.visitor = visitor;
  }

  /// Reads a whole log, and visits each entry once. The first segment that is still open after it
  /// was read counts as the end of the log. Only [LogInspection] decides whether a log is complete.
  public static void read(StoredLog log, LogVisitor visitor) throws IOException {
    new LogReader(visitor).readAll(log);
  }

  /// Reads a single segment, up to the first damage.
  public static void read(Segment segment, LogVisitor visitor) throws IOException {
    new LogReader(visitor).readSegment(segment);
  }

  /// Reads a segment that nobody writes to. After damage, continues with the next intact entry.
  public static void salvage(Segment segment, LogVisitor visitor) throws IOException {
    try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
      for (int flaws = 0; flaws < MAX_SALVAGED_FLAWS; flaws++) {
        End end = reader.read(entry -> visitor.entry(new StoredEntry(entry)));
        Optional<String> flaw = flawAt(end, segment, reader.nextIndex());
        flaw.ifPresent(reason -> visitor.damaged(end.offset(), reason));
        if (flaw.isEmpty() || !reader.skipToIntactEntry()) {
          return;
        }
      }
      visitor.damaged(reader.offset(), "The rest is skipped, because there is too much damage.");
    }
  }

  /// Lists the directory again after each segment, because the files may have changed meanwhile.
  private void readAll(StoredLog log) throws IOException {
    Optional<Segment> lastRead = Optional.empty();
    while (true) {
      Optional<Segment> segment = log.segmentFrom(nextIndex);
      if (segment.isEmpty() || segment.equals(lastRead)) {
        return;
      }
      try {
        reportGapBefore(segment.get(), log);
        readSegment(segment.get());
        lastRead = segment;
      } catch (NoSuchFileException _) {
        // Ratis has just purged the segment, or closed and thereby renamed it.
      }
    }
  }

  /// Reports the entries that are missing before a segment, unless they were purged meanwhile. A
  /// purge removes the start of the log, so they are lost if the log still has a segment that
  /// starts before them.
  private void reportGapBefore(Segment segment, StoredLog log) throws IOException {
    if (segment.first() > nextIndex && log.firstIndex().orElse(nextIndex) < nextIndex) {
      visitor.damaged(
          endOffset,
          "Entries %s to %s are missing after this segment."
              .formatted(nextIndex, segment.first() - 1));
    }
  }

  private void readSegment(Segment segment) throws IOException {
    try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
      visitor.segment(segment.name());
      End end = segment.isOpen() ? readWhileWritten(reader) : reader.read(this::visitIfNew);
      endOffset = end.offset();
      flawAt(end, segment, reader.nextIndex()).ifPresent(flaw -> visitor.damaged(endOffset, flaw));
      nextIndex = segment.isOpen() ? reader.nextIndex() : segment.last() + 1;
    }
  }

  /// A read that races with a write can see the unfinished entry as damage. Damage in an open
  /// segment therefore counts only if a second read stops at the same offset.
  private End readWhileWritten(SegmentReader reader) throws IOException {
    End end = reader.read(this::visitIfNew);
    long retriedAt = -1;
    while (end.finding() == Finding.DAMAGED && end.offset() > retriedAt) {
      retriedAt = end.offset();
      end = reader.read(this::visitIfNew);
    }
    return end;
  }

  private void visitIfNew(LogEntryProto entry) {
    if (entry.getIndex() >= nextIndex) {
      visitor.entry(new StoredEntry(entry));
    }
  }

  /// Returns why a read ended before the end of its segment, if it did.
  private static Optional<String> flawAt(End end, Segment segment, long firstUnread) {
    if (end.finding() == Finding.DAMAGED || end.finding().isUnreadable()) {
      return Optional.of(end.reason());
    }
    if (!segment.isOpen() && firstUnread <= segment.last()) {
      return Optional.of(
          "Segment is truncated: entries %s to %s are missing."
              .formatted(firstUnread, segment.last()));
    }
    return Optional.empty();
  }
}
