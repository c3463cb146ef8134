// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.app.cli.offline.FileListing.Listing;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.DiskReport.Decrypted;
import io.pawl.app.cli.offline.report.DiskReport.Exposed;
import io.pawl.app.cli.offline.report.DiskReport.Member;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.KeyRing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// Reads one member's store, snapshots and log, and checks that they are from the same history. The
/// log comes last, because the key ring in the store or in a snapshot decrypts it.
final class MemberScan {
  private final Inspection inspection;
  private final Problems problems;
  private final OfflineKeys keys;
  private final Path directory;
  private final Path logParent;
  private final StoredLog log;
  private final WriterNames names = new WriterNames();

  /// The parts of a [DiskReport] that come from the member's files.
  ///
  /// @param storeDirectory that of the store's current generation, if there is one
  record Findings(
      Exposed exposed,
      Optional<Decrypted> decrypted,
      Optional<Path> storeDirectory,
      List<Path> tornSegments,
      long otherFiles) {}

  /// @param directory the member's directory
  MemberScan(Inspection inspection, OfflineKeys keys, Path directory) {
    this.inspection = inspection;
    this.problems = inspection.problems();
    this.keys = keys;
    this.directory = directory;
    this.logParent = directory.resolve("log");
    this.log = StoredLog.of(new OfflineLog(logParent, inspection.cluster()));
  }

  Findings read() throws IOException {
    Member member =
        new Member(inspection.nameOf(directory), inspection.cluster().database().toString());
    names.addMember(member.id());

    Optional<StoreScan> storeScan =
        problems.attempt(directory, () -> StoreScan.locate(inspection, directory));
    Optional<StoreScan.Findings> store =
        storeScan.flatMap(it -> problems.attempt(it.directory(), it::read));
    Optional<StateTally> storeState = store.flatMap(StoreScan.Findings::state);

    // The snapshots are in the log's directory.
    boolean isLogSafe = problems.check(logParent, this::requireSafeLog);
    SnapshotScan snapshots = new SnapshotScan(inspection);
    if (isLogSafe) {
      problems.check(log.directory(), () -> snapshots.read(log));
    }

    Optional<StateTally> state = bestOf(storeState, snapshots.state());
    LogScan entries = new LogScan(inspection, log, keysOfLog(state), names);
    // Even in a log that is not safe as a whole, this reads the segments that are.
    boolean hasEntries = log.exists() && problems.check(log.directory(), entries::readSegments);
    if (isLogSafe && hasEntries) {
      entries.checkFiles(snapshots.latestIndex(), state.map(StateTally::appliedIndex).orElse(0L));
    }
    checkSameHistory(entries, storeState, snapshots.state());

    Optional<Path> storeDirectory = storeScan.map(StoreScan::directory);
    Listing listing =
        new FileListing(
                inspection.root(), Optional.of(directory), storeDirectory, inspection.opened())
            .list();
    Exposed exposed =
        new Exposed(
            Optional.of(member),
            listing.files(),
            hasEntries ? Optional.of(entries.outline()) : Optional.empty(),
            entries.lanes(),
            snapshots.snapshots(),
            store.map(StoreScan.Findings::outline));
    Optional<Decrypted> decrypted =
        inspection
            .kek()
            .map(kek ->
                new Decrypted(
                    kek.id(),
                    state.map(tally -> tally.outline(exposed.files().items(), names)),
                    store.flatMap(StoreScan.Findings::tree),
                    entries.contents()))
            .filter(MemberScan::hasFindings);
    return new Findings(
        exposed, decrypted, storeDirectory, entries.tornSegments(), listing.otherFiles());
  }

  private void requireSafeLog() throws IOException {
    OrdinaryFiles.requireTree(directory, logParent);
    if (!log.exists()) {
      throw LogError.LOG_DAMAGED.fault("The log in %s is missing.", log.directory());
    }
  }

  /// Prefers a complete state, then the newer one, and then that of the store.
  private static Optional<StateTally> bestOf(
      Optional<StateTally> store, Optional<StateTally> snapshot) {
    Comparator<StateTally> quality =
        Comparator.comparing(StateTally::isComplete).thenComparingLong(StateTally::appliedIndex);
    return Stream.concat(store.stream(), snapshot.stream()).reduce(BinaryOperator.maxBy(quality));
  }

  /// Returns empty without a KEK.
  private Optional<LogKeys> keysOfLog(Optional<StateTally> state) {
    Optional<KeyRing> ring = state.flatMap(StateTally::ring);
    return inspection.kek().map(kek -> keys.forLog(inspection.cluster(), ring, kek));
  }

  private void checkSameHistory(
      LogScan entries, Optional<StateTally> store, Optional<StateTally> snapshot) {
    store.ifPresent(entries::checkSameHistory);
    snapshot.ifPresent(entries::checkSameHistory);
    if (store.isPresent() && snapshot.isPresent()) {
      checkSameLastEntry(store.get(), snapshot.get());
    }
  }

  /// Compares a store and a snapshot at the same index directly, because the log may no longer have
  /// an entry against which both were checked.
  private void checkSameLastEntry(StateTally store, StateTally snapshot) {
    if (store.appliedIndex() == snapshot.appliedIndex()
        && !store.lastApplied().equals(snapshot.lastApplied())) {
      problems.add(
          LogError.SNAPSHOT_MALFORMED.fault(
              "%s and %s end at the same entry, but are from different histories.",
              snapshot.source(), store.source()));
    }
  }

  private static boolean hasFindings(Decrypted decrypted) {
    return decrypted.state().isPresent()
        || decrypted.log().stream().anyMatch(span -> span.authenticEntries() > 0);
  }
}
