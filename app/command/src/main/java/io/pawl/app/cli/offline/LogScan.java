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

/// Reads a member's log for `pawl inspect`. It outlines every entry, and reports damage to the
/// [Problems]. With a KEK, it also decrypts each entry, and checks that it continues the history of
/// the previous one, as a member does when it starts.
///
/// Call [#readSegments] first, then the checks, and then the methods that return the results.
final class LogScan {
  private static final int MAX_EVENTS = 100;
  private static final int MAX_MEMBERS = 64;

  private final Inspection inspection;
  private final Problems problems;
  private final StoredLog log;
  private final Optional<LogKeys> keys;
  private final WriterNames names;

  /// Checks that each entry continues the previous one. Empty without a KEK. Never call
  /// [LogAuthenticator#finish] on it, because that can delete a file.
  private final Optional<LogAuthenticator> authenticator;

  private final LogStrip strip = new LogStrip();
  private final NonceTally nonces = new NonceTally();
  private final Queue<Event> latestEvents = EvictingQueue.create(MAX_EVENTS);
  private long eventCount;
  private long bytesRead;
  private List<Path> tornSegments = List.of();

  /// The highest index so far, or -1 before the first entry.
  private long lastIndex = -1;

  /// The members in the latest configuration so far, and its index.
  private List<String> members = List.of();

  private long membersIndex = -1;

  /// The keys that the KEK could not unwrap. Asking it again for each entry could take hours.
  private final Set<DekId> keysOfAnotherKek = new HashSet<>();

  /// @param names receives the members that the log mentions
  LogScan(Inspection inspection, StoredLog log, Optional<LogKeys> keys, WriterNames names) {
    this.inspection = inspection;
    this.problems = inspection.problems();
    this.log = log;
    this.keys = keys;
    this.names = names;
    this.authenticator = keys.map(it -> it.authenticatorOf(log));
  }

  /// Reads the entries of each segment that is safe to open.
  void readSegments() throws IOException {
    OrdinaryFiles.requirePath(
        inspection.root(), log.directory().resolve(StoredLog.SEGMENT_DIRECTORY));
    List<Path> segments = log.segmentFiles();
    long totalBytes = segments.stream().mapToLong(file -> file.toFile().length()).sum();
    for (Path segment : segments) {
      problems.check(segment, () -> readSegment(segment, totalBytes));
    }
  }

  private void readSegment(Path segment, long totalBytes) throws IOException {
    OrdinaryFiles.requirePath(inspection.root(), segment);
    inspection.opened().add(segment);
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
    problems.check(log.directory(), this::checkVoteAndSyncMark);
  }

  /// Reports a state that is from another history than the entries that were read.
  void checkSameHistory(StateTally state) {
    try {
      authenticator.ifPresent(it -> state.lastApplied().ifPresent(it::requireSameHistory));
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
    boolean overlaps = index <= lastIndex;
    if (overlaps) {
      problems.add(
          LogError.LOG_DAMAGED.fault(
              "%s overlaps an earlier segment. If it is from another history, nonces may repeat, which `pawl check-nonces` can tell.",
              entry.file()));
    }
    List<VisibleCommand> commands = VisibleCommand.allIn(entry);
    for (VisibleCommand command : commands) {
      command.writers().forEach(writer -> nonces.add(index, writer));
      command.description().ifPresent(text -> addEvent(new Event(index, command.kind(), text)));
    }
    entry.envelopes().forEach(envelope -> nonces.add(index, envelope));
    noteKeyAndMembers(entry);
    Optional<List<Command>> decrypted = checkAndDecrypt(entry, commands);
    if (decrypted.isPresent() && !overlaps) {
      problems.check(entry.file(), () -> authenticator.orElseThrow().verify(entry.stored()));
    }
    strip.add(entry, commands, decrypted);
    lastIndex = Math.max(lastIndex, index);
    bytesRead += entry.stored().size();
  }

  private void addEvent(Event event) {
    latestEvents.add(event);
    eventCount++;
  }

  private void noteKeyAndMembers(DecodedEntry entry) {
    inspection.opened().addKeys(entry.file(), entry.keyIds());
    entry.members().ifPresent(ids -> noteMembers(entry.stored().index(), ids));
  }

  private void noteMembers(long index, List<String> ids) {
    ids.forEach(names::addMember);
    if (index >= membersIndex) {
      members = ids;
      membersIndex = index;
    }
  }

  /// Reports what is wrong with an entry. Returns its commands if it could be decrypted.
  @CanIgnoreReturnValue
  private Optional<List<Command>> checkAndDecrypt(
      DecodedEntry entry, List<VisibleCommand> commands) {
    Optional<DekId> key = entry.stored().requiredKey();
    if (key.isEmpty() || commands.contains(VisibleCommand.MALFORMED)) {
      problems.add(
          LogError.LOG_ENTRY_ALTERED.fault(
              "%s: Entry %s is malformed.", entry.file(), entry.stored().index()));
      return Optional.empty();
    }
    return keys.filter(_ -> !keysOfAnotherKek.contains(key.get()))
        .flatMap(logKeys -> decrypt(entry, key.get(), logKeys));
  }

  private Optional<List<Command>> decrypt(DecodedEntry entry, DekId key, LogKeys logKeys) {
    try {
      return Optional.of(entry.decrypt(logKeys));
    } catch (Fault fault) {
      if (fault.sentinel() == KekError.KEK_MISMATCH && logKeys.contains(key)) {
        keysOfAnotherKek.add(key);
      }
      // An entry under an unknown key looks forged. But an earlier problem, such as a wrong KEK or
      // a damaged file, may have hidden that key, and then only that problem is reported.
      boolean isDueToEarlierProblem =
          fault.sentinel() == LogError.LOG_ENTRY_ALTERED
              && !logKeys.contains(key)
              && !problems.isEmpty();
      if (!isDueToEarlierProblem) {
        problems.add(fault);
      }
      return Optional.empty();
    }
  }

  private void readConfiguration() throws IOException {
    Path file = log.configuration().file();
    inspection.opened().add(file);
    Optional<DecodedEntry> entry = log.configuration().read().map(it -> DecodedEntry.of(file, it));
    if (entry.isPresent()) {
      noteKeyAndMembers(entry.get());
      checkAndDecrypt(entry.get(), VisibleCommand.allIn(entry.get()));
    }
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

  private void checkVoteAndSyncMark() throws IOException {
    if (!log.voteFile().isIntact()) {
      problems.add(LogError.LOG_DAMAGED.fault("%s is missing or corrupt.", log.voteFile().file()));
    }
    if (lastIndex >= 0 && log.syncMark().read().isEmpty()) {
      problems.add(LogError.LOG_DAMAGED.fault("%s is missing or corrupt.", log.syncMark().file()));
    }
  }
}
