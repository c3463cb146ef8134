// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import com.google.common.io.MoreFiles;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.apache.ratis.server.RaftServer;

/// The directory that holds the log of one Raft group. This record only locates the files and lists
/// the segments, which is safe while the server is running. [LogReader] reads the entries.
public record StoredLog(Path directory) {
  /// The subdirectory of a group directory that holds the segments.
  public static final String SEGMENT_DIRECTORY = "current";

  /// The magic number at the start of every segment.
  public static final Bytes SEGMENT_HEADER = Bytes.utf8(SegmentReader.HEADER);

  /// Locates a member's log. The id of the Raft group is that of the cluster.
  public static StoredLog of(LogFiles files) {
    UUID group = new UUID(files.cluster().high(), files.cluster().low());
    return new StoredLog(files.directory().resolve(group.toString()));
  }

  /// Returns the log of a running division.
  public static StoredLog of(RaftServer.Division division) {
    return new StoredLog(division.getRaftStorage().getStorageDir().getRoot().toPath());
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

  public ConfigurationFile configuration() {
    return new ConfigurationFile(directory.resolve(SEGMENT_DIRECTORY).resolve("raft-meta.conf"));
  }

  /// The file in which Ratis keeps a new group's members until it has a configuration entry.
  public Path bootstrapFile() {
    return directory.resolve(SEGMENT_DIRECTORY).resolve("raft-meta.bootstrap");
  }

  /// Returns the files of the segments, in the order of their entries.
  public List<Path> segmentFiles() throws IOException {
    return segments().stream().map(Segment::file).toList();
  }

  /// Returns the first segment that may contain this index or a later one.
  Optional<Segment> segmentFrom(long index) throws IOException {
    return segments().stream().filter(segment -> segment.last() >= index).findFirst();
  }

  /// Returns the index of the first entry, or empty if there are no segments.
  public OptionalLong firstIndex() throws IOException {
    return exists()
        ? segments().stream().mapToLong(Segment::first).findFirst()
        : OptionalLong.empty();
  }

  /// Returns whether a segment ends before this index. Either its name says so, or a later segment
  /// starts at or before the index.
  public boolean hasSegmentBefore(long index) throws IOException {
    List<Segment> startingByIndex =
        segments().stream().filter(segment -> segment.first() <= index).toList();
    return startingByIndex.size() > 1
        || startingByIndex.stream().anyMatch(segment -> segment.last() < index);
  }

  /// Returns the size in bytes of the segments that may have entries after this index. A segment
  /// that is purged or renamed meanwhile counts as empty.
  public long sizeAfter(long index) throws IOException {
    return segments().stream()
        .filter(segment -> segment.last() > index)
        .mapToLong(segment -> segment.file().toFile().length())
        .sum();
  }

  /// Returns the segments in order. Lists them until the result is stable, because a listing can
  /// miss a file that is being renamed.
  List<Segment> segments() throws IOException {
    List<Segment> previous = listSegments();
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
}
