// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.collect.EvictingQueue;
import com.google.common.primitives.Longs;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.disk.LogAuthenticator;
import io.pawl.adapters.ratis.disk.LogInspection;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.app.cli.offline.report.LogOutline.Event;
import io.pawl.app.cli.offline.report.NonceLane;
import io.pawl.app.cli.offline.report.SpanContent;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/// Reads a member's log. It outlines every entry. With a KEK, it also decrypts the entry, and
/// checks that it continues the history of the previous one, as a member does when it starts.
final class LogScan {
  private static final int MAX_EVENTS = 100;
  private static final int MAX_MEMBERS = 64;

  private final Inspection inspection;
  private final Problems problems;
  private final StoredLog log;
  private final Optional<OfflineKeys.Log> keys;
  private final WriterNames names;

  /// [LogAuthenticator#finish] must not be called, because it can delete a file.
  private final Optional<LogAuthenticator> history;

  private final LogStrip strip = new LogStrip();
  private final NonceTally nonces = new NonceTally();
  private final Queue<Event> latestEvents = EvictingQueue.create(MAX_EVENTS);
  private long eventCount;
  private List<String> members = List.of();
  private long membersIndex = -1;
  private long lastIndex = -1;
  private long bytesRead;
  private List<Path> tornSegments = List.of();

  /// The keys that the KEK could not unwrap. Asking it again for each entry could take hours.
  private final Set<DekId> foreignKeys = new HashSet<>();

  /// @param names receives the members that the log mentions
  LogScan(Inspection inspection, StoredLog log, Optional<OfflineKeys.Log> keys, WriterNames names) {
    this.inspection = inspection;
    this.problems = inspection.problems();
    this.log = log;
    this.keys = keys;
    this.names = names;
    this.history = keys.map(it -> it.authenticatorOf(log));
  }

  /// Reads the entries of each segment that is safe to open.
  void readSegments() throws IOException {
    inspection.files().requireOrdinaryPath(log.directory().resolve(StoredLog.SEGMENT_DIRECTORY));
    List<Path> segments = log.segmentFiles();
    long totalBytes = segments.stream().mapToLong(file -> file.toFile().length()).sum();
    for (Path segment : segments) {
      problems.check(segment, () -> readSegment(segment, totalBytes));
    }
  }

  private void readSegment(Path segment, long totalBytes) throws IOException {
    inspection.files().requireOrdinaryPath(segment);
    inspection.markRead(segment);
    Consumer<DecodedEntry> visitor =
        entry -> {
          add(entry);
          inspection.progress().show("Reading the log", bytesRead, totalBytes);
        };
    SegmentFile.read(segment, visitor, problems::add);
  }

  /// Reads the files beside the segments, and checks that no entry is missing. Call this after
  /// [#readSegments], and only if all files of the log are safe to open.
  ///
  /// @param snapshotIndex the last index in the latest snapshot, or -1
  /// @param appliedIndex the last index that the member is known to have applied, or 0
  void checkFiles(long snapshotIndex, long appliedIndex) {
    problems.check(log.configuration().file(), this::readConfiguration);
    problems.check(log.directory(), () -> requireComplete(snapshotIndex, appliedIndex));
    problems.check(log.directory(), this::requireVoteAndSyncMark);
  }

  /// Reports a state that is from another history than the entries that were read.
  void checkSameHistory(StateTally state) {
    try {
      history.ifPresent(entries -> state.lastApplied().ifPresent(entries::requireSameHistory));
    } catch (Fault fault) {
      problems.add(fault.sentinel().fault(fault, "%s: %s", state.source(), fault.detail()));
    }
  }

  LogOutline outline() {
    return new LogOutline(
        strip.entryCount(),
        Bounded.of(members, MAX_MEMBERS),
        strip.spans(names),
        new Bounded<>(List.copyOf(latestEvents), eventCount - latestEvents.size()));
  }

  List<Path> tornSegments() {
    return tornSegments;
  }

  List<NonceLane> lanes() {
    return nonces.lanes(names);
  }

  List<SpanContent> contents() {
    return strip.contents();
  }

  private void add(DecodedEntry entry) {
    long index = entry.stored().index();
    if (index <= lastIndex) {
      problems.add(
          LogError.LOG_DAMAGED.fault(
              "%s overlaps an earlier segment. If it is from another history, nonces may repeat, which `pawl check-nonces` can tell.",
              entry.file()));
    }
    List<VisibleCommand> commands = commandsOf(entry);
    for (VisibleCommand command : commands) {
      command.writers().forEach(writer -> nonces.add(index, writer));
      command.description().ifPresent(text -> addEvent(new Event(index, command.kind(), text)));
    }
    entry.envelopes().forEach(envelope -> nonces.add(index, envelope));
    Optional<List<Command>> decrypted = examine(entry, commands);
    if (decrypted.isPresent() && index > lastIndex) {
      problems.check(entry.file(), () -> history.orElseThrow().verify(entry.stored()));
    }
    strip.add(entry, commands, decrypted);
    lastIndex = Math.max(lastIndex, index);
    bytesRead += entry.stored().size();
  }

  private void addEvent(Event event) {
    latestEvents.add(event);
    eventCount++;
  }

  private static List<VisibleCommand> commandsOf(DecodedEntry entry) {
    Optional<List<String>> ids = membersIn(entry);
    if (ids.isPresent()) {
      return List.of(VisibleCommand.ofConfiguration(ids.get()));
    }
    return entry
        .proposals()
        .map(all -> all.stream().map(it -> VisibleCommand.of(it.command())).toList())
        .orElse(List.of(VisibleCommand.MALFORMED));
  }

  private static Optional<List<String>> membersIn(DecodedEntry entry) {
    return entry.stored().memberIds().map(ids -> ids.stream().map(Printable::of).toList());
  }

  /// Notes an entry's key and members, and reports what is wrong with it. Returns its commands if
  /// it could be decrypted.
  @CanIgnoreReturnValue
  private Optional<List<Command>> examine(DecodedEntry entry, List<VisibleCommand> commands) {
    long index = entry.stored().index();
    inspection.addKeys(entry.file(), LogStrip.keysOf(entry));
    membersIn(entry).ifPresent(ids -> addMembers(index, ids));
    Optional<DekId> key = entry.stored().requiredKey();
    if (key.isEmpty() || commands.contains(VisibleCommand.MALFORMED)) {
      problems.add(
          LogError.LOG_ENTRY_ALTERED.fault("%s: Entry %s is malformed.", entry.file(), index));
      return Optional.empty();
    }
    return keys.filter(_ -> !foreignKeys.contains(key.get()))
        .flatMap(known -> decrypt(entry, key.get(), known));
  }

  private void addMembers(long index, List<String> ids) {
    ids.forEach(names::addMember);
    if (index >= membersIndex) {
      members = ids;
      membersIndex = index;
    }
  }

  private Optional<List<Command>> decrypt(DecodedEntry entry, DekId key, OfflineKeys.Log known) {
    try {
      return Optional.of(entry.decrypt(known));
    } catch (Fault fault) {
      if (fault.sentinel() == KekError.KEK_MISMATCH && known.has(key)) {
        foreignKeys.add(key);
      }
      // After a wrong KEK or a damaged file, an unknown key is no evidence of a forgery.
      boolean isExplained =
          fault.sentinel() == LogError.LOG_ENTRY_ALTERED && !known.has(key) && !problems.isEmpty();
      if (!isExplained) {
        problems.add(fault);
      }
      return Optional.empty();
    }
  }

  private void readConfiguration() throws IOException {
    Path file = log.configuration().file();
    inspection.markRead(file);
    Optional<DecodedEntry> entry = log.configuration().read().map(it -> DecodedEntry.of(file, it));
    entry.ifPresent(it -> examine(it, commandsOf(it)));
    if (members.isEmpty() && lastIndex >= 0) {
      throw LogError.LOG_DAMAGED.fault("Neither %s nor the log names any member.", file);
    }
  }

  /// Applies the member's own rule for a log from which it could rebuild its store.
  private void requireComplete(long snapshotIndex, long appliedIndex) throws IOException {
    LogInspection found = LogInspection.of(log, snapshotIndex, _ -> {});
    tornSegments = found.tornSegments();
    found.requireComplete(snapshotIndex);
    if (appliedIndex > Longs.max(0, snapshotIndex, lastIndex)) {
      throw LogError.LOG_DAMAGED.fault(
          "The log ends before entry %s, which was already applied.", appliedIndex);
    }
  }

  private void requireVoteAndSyncMark() throws IOException {
    if (!log.voteFile().isIntact()) {
      problems.add(LogError.LOG_DAMAGED.fault("%s is missing or corrupt.", log.voteFile().file()));
    }
    if (lastIndex >= 0 && log.syncMark().read().isEmpty()) {
      problems.add(LogError.LOG_DAMAGED.fault("%s is missing or corrupt.", log.syncMark().file()));
    }
  }
}
