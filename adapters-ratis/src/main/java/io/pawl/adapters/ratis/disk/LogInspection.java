// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Longs;
import io.pawl.adapters.ratis.disk.SegmentReader.End;
import io.pawl.adapters.ratis.disk.SegmentReader.Finding;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether a stopped member still has every entry that it may have acknowledged, and if so,
/// can [#repair] its log. What damage means depends on where it is:
///
/// ```
/// 0 ............... held ............... synced ............... end
///   harmless: the         corruption: the         a torn write: nothing
///   member has the state  entry is lost here      was acknowledged
/// ```
///
/// `held` is the last index in the store or the snapshot, and `synced` is the last index known to
/// have been synced. An entry in a bad sector counts as synced, because there is no evidence that
/// it was a torn write.
///
/// Ratis needs a log without gaps, so only one series of consecutive, intact entries is *usable*:
/// the one that includes `held`, or starts directly after it. A repair removes everything else.
public final class LogInspection {
  /// Ratis syncs the log after at most this many entries.
  public static final int MAX_UNSYNCED_ENTRIES = 128;

  private static final Logger LOG = LoggerFactory.getLogger(LogInspection.class);

  private final StoredLog log;
  private final long heldIndex;
  private final OptionalLong syncMark;
  private final List<Segment> segments;

  /// The consecutive entries that can stay in the log, with at most one stretch per segment.
  private final List<Stretch> usable = new ArrayList<>();

  /// The last defect found in each damaged segment, up to the first lost entry.
  private final Map<Segment, String> flaws = new HashMap<>();

  private final Set<Segment> withBadSector = new HashSet<>();

  private final Set<Path> torn = new TreeSet<>();

  /// The last of the [#flaws], which an error cites, or empty if there is none.
  private String latestFlaw = "";

  /// The highest index of any intact entry, usable or not.
  private long highestIntact = -1;

  /// The highest index that is assumed to be in a bad sector.
  private long highestUnreadable = -1;

  /// Intact, consecutive entries in one segment, and the offsets of their bytes. A stretch that
  /// starts at 0 includes the header.
  private record Stretch(Segment segment, long first, long last, long start, long end) {}

  private LogInspection(StoredLog log, long heldIndex) throws IOException {
    this.log = log;
    this.heldIndex = heldIndex;
    this.syncMark = log.syncMark().read();
    this.segments = log.exists() ? log.segments() : List.of();
  }

  /// Reads a log, without changing it.
  ///
  /// @param heldIndex the last index that the member has in its store or its snapshot, or -1
  /// @param visitor receives the intact entries in order, up to the first loss after `heldIndex`
  public static LogInspection of(StoredLog log, long heldIndex, Consumer<StoredEntry> visitor)
      throws IOException {
    LogInspection inspection = new LogInspection(log, heldIndex);
    for (Segment segment : inspection.segments) {
      inspection.read(segment, visitor);
    }
    if (inspection.last() < heldIndex) {
      // The log ends before the store does. Keeping it would leave a gap, which Ratis rejects.
      inspection.usable.clear();
    }
    return inspection;
  }

  private void read(Segment segment, Consumer<StoredEntry> visitor) throws IOException {
    try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
      End end;
      do {
        end = readStretch(segment, reader, visitor);
      } while (end.finding() != Finding.COMPLETE && skipFlaw(segment, reader, end));
    }
  }

  /// Reads up to the next defect, or to the end of the segment.
  private End readStretch(Segment segment, SegmentReader reader, Consumer<StoredEntry> visitor)
      throws IOException {
    long first = reader.nextIndex();
    long start = reader.offset();
    boolean continues = continuesUsable(segment, first);
    // After a gap, entries are usable only if the member holds everything that precedes them.
    boolean isUsable = continues || first <= heldIndex + 1;
    End end = reader.read(isUsable ? entry -> visitor.accept(new StoredEntry(entry)) : _ -> {});
    long last = reader.nextIndex() - 1;
    if (last >= first) {
      highestIntact = Math.max(highestIntact, last);
      if (isUsable) {
        addUsable(new Stretch(segment, first, last, start, end.offset()), continues);
      }
    }
    if (isUsable && (end.finding() != Finding.COMPLETE || isMisnamed(segment, last))) {
      recordFlaw(segment, end, last + 1);
    }
    if (end.finding() == Finding.INCOMPLETE) {
      torn.add(segment.file());
    }
    return end;
  }

  /// Moves on to the next intact entry. Returns false if there is none.
  private boolean skipFlaw(Segment segment, SegmentReader reader, End end) throws IOException {
    long flawed = reader.nextIndex();
    boolean hasMore = reader.skipToIntactEntry();
    if (end.finding() == Finding.UNREADABLE_ENTRY) {
      highestUnreadable = Longs.max(highestUnreadable, flawed, reader.nextIndex() - 1);
      if (!hasMore && segment.isOpen() && syncMark.isEmpty()) {
        // Without a sync mark, the end of the log is unknown. Assume that the bad sector hides an
        // entry that is in neither the store nor the snapshot.
        highestUnreadable = Math.max(highestUnreadable, heldIndex + 1);
      }
    }
    return hasMore;
  }

  /// Returns whether an index directly follows the usable entries of an earlier segment. Within a
  /// segment, a new stretch always follows damaged bytes, so it never continues the previous one.
  private boolean continuesUsable(Segment segment, long index) {
    return !usable.isEmpty() && last() + 1 == index && !usable.getLast().segment().equals(segment);
  }

  private void addUsable(Stretch stretch, boolean continues) {
    if (!continues) {
      usable.clear();
    }
    usable.add(stretch);
  }

  private static boolean isMisnamed(Segment segment, long last) {
    return !segment.isOpen() && segment.last() != last;
  }

  private void recordFlaw(Segment segment, End end, long index) {
    String reason =
        end.reason().isEmpty() ? "Entry %s is cut short.".formatted(index) : end.reason();
    latestFlaw = "%s, at offset %s: %s".formatted(segment.file(), end.offset(), reason);
    flaws.put(segment, latestFlaw);
    if (end.finding().isUnreadable()) {
      withBadSector.add(segment);
    }
  }

  /// Returns the segments in which a partially written entry or header follows the intact entries.
  public List<Path> tornSegments() {
    return List.copyOf(torn);
  }

  /// Returns the first index in the log once it is repaired, even if there is no such entry yet.
  public long firstIndex() {
    return usable.isEmpty() ? heldIndex + 1 : usable.getFirst().first();
  }

  /// Returns the index up to which the member has every entry, or its effects.
  long last() {
    return usable.isEmpty() ? heldIndex : usable.getLast().last();
  }

  /// Returns the highest index that any evidence shows to have been synced. That includes the names
  /// of the segments, because Ratis syncs one before it closes it or starts the next.
  private long syncedIndex() {
    long synced =
        Longs.max(syncMark.orElse(-1), highestIntact - MAX_UNSYNCED_ENTRIES, highestUnreadable);
    for (Segment segment : segments) {
      synced = Math.max(synced, segment.isOpen() ? segment.first() - 1 : segment.last());
    }
    return synced;
  }

  /// Returns whether the member has every entry that it is known to have synced.
  boolean isComplete() {
    return last() >= syncedIndex();
  }

  /// Checks that the log [is complete][#isComplete].
  ///
  /// @param snapshotIndex the last index that the latest snapshot covers, or -1
  /// @throws Fault `LOG_DAMAGED` if it is incomplete. Also if the store is ahead of the snapshot,
  ///   the log and the [SyncMark], because the original end of the log is then unknown
  public void requireComplete(long snapshotIndex) {
    if (!isComplete()) {
      throw damaged(
          "Entry %s is corrupt or missing, but the log was synced up to entry %s."
              .formatted(last() + 1, syncedIndex()));
    }
    if (heldIndex > Longs.max(snapshotIndex, highestIntact, syncMark.orElse(-1))) {
      throw damaged(
          "The log ends before entry %s, which was already applied.".formatted(heldIndex));
    }
  }

  private Fault damaged(String finding) {
    String place = latestFlaw.isEmpty() ? "See %s.".formatted(log.directory()) : latestFlaw;
    return LogError.LOG_DAMAGED.fault(finding + " " + place);
  }

  /// Removes everything but the usable entries, and saves the bytes removed from damaged segments
  /// in [DiscardedSegments]. The log must be complete, and a durable snapshot must cover the
  /// entries before [#firstIndex]. If a crash interrupts the repair, the next inspection finds the
  /// same usable entries.
  public void repair() throws IOException {
    Files.deleteIfExists(replacementFile());
    for (Segment segment : segments) {
      Optional<Stretch> stretch =
          usable.stream().filter(it -> it.segment().equals(segment)).findAny();
      if (flaws.containsKey(segment)) {
        keepCutBytes(segment, stretch);
      }
      if (stretch.isEmpty()) {
        Files.delete(segment.file());
      } else if (flaws.containsKey(segment)) {
        reduceTo(stretch.get());
      }
      DurableFile.sync(segment.file().resolveSibling("."));
    }
    if (!syncMark.equals(OptionalLong.of(last()))) {
      log.syncMark().write(last());
    }
  }

  private void keepCutBytes(Segment segment, Optional<Stretch> stretch) throws IOException {
    ByteSource content = ByteSource.wrap(SectorReader.readAll(segment.file()));
    ByteSource cut =
        ByteSource.concat(
            content.slice(0, stretch.map(Stretch::start).orElse(0L)),
            content.slice(stretch.map(Stretch::end).orElse(0L), content.size()));
    Path copy = log.discarded().keep(segment, cut);
    boolean isTornWrite =
        segment.isOpen() && firstIndex() <= segment.first() && !withBadSector.contains(segment);
    LOG.warn(
        isTornWrite
            ? "Cutting off a torn write, which was never acknowledged. {} Its bytes are kept in {}."
            : "Dropping a damaged part of the log that this member does not need. Check the disk. {} Its bytes are kept in {}.",
        flaws.get(segment),
        copy);
  }

  /// Reduces a segment to a stretch, and renames it to match. If only the end is removed, the file
  /// is truncated in place, which needs no disk space. A file with a bad sector is always replaced,
  /// so that it does not grow over that sector again.
  private void reduceTo(Stretch stretch) throws IOException {
    Path file = stretch.segment().file();
    if (stretch.start() == 0 && !withBadSector.contains(stretch.segment())) {
      try (FileChannel channel = FileChannel.open(file, WRITE, NOFOLLOW_LINKS)) {
        channel.truncate(stretch.end()).force(true);
      }
    } else {
      long start = Math.max(stretch.start(), StoredLog.SEGMENT_HEADER.length());
      ByteSource entries = MoreFiles.asByteSource(file).slice(start, stretch.end() - start);
      DurableFile.create(
          replacementFile(), StoredLog.SEGMENT_HEADER.concat(Bytes.wrap(entries.read())));
      Files.move(replacementFile(), file, ATOMIC_MOVE);
    }
    Files.move(file, stretch.segment().fileFor(stretch.first(), stretch.last()), ATOMIC_MOVE);
  }

  /// Returns the temporary file for a rewrite. Its name must not start like a segment's, or Ratis
  /// would load it.
  private Path replacementFile() {
    return log.directory().resolve(StoredLog.SEGMENT_DIRECTORY).resolve("repaired-segment");
  }
}
