// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.snapshot.StoredSnapshot;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport.Snapshot;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Reads a member's snapshots. It checks their digests, and with a KEK, authenticates them.
final class SnapshotScan {
  /// A member usually has one or two.
  private static final int MAX_SNAPSHOTS = 16;

  private final Inspection inspection;
  private final List<Snapshot> snapshots = new ArrayList<>();
  private long latestIndex = -1;

  /// The state in the newest snapshot that is authentic.
  private Optional<StateTally> state = Optional.empty();

  SnapshotScan(Inspection inspection) {
    this.inspection = inspection;
  }

  /// Reads the snapshots in the directory of a log, newest first.
  void read(StoredLog log) throws IOException {
    Problems problems = inspection.problems();
    for (StoredSnapshot snapshot : StoredSnapshot.allIn(log.directory())) {
      Path file = snapshot.file();
      latestIndex = Math.max(latestIndex, snapshot.index());
      inspection.opened().add(file);
      problems.check(file, () -> snapshot.requireUnchanged(progressOf("Checking", file)));
      if (problems.check(file, () -> readHeader(snapshot))) {
        inspection.kek().ifPresent(kek -> problems.check(file, () -> authenticate(snapshot, kek)));
      }
    }
  }

  private void readHeader(StoredSnapshot snapshot) throws IOException {
    Path file = snapshot.file();
    long key = SnapshotFile.claimedKey(file).value();
    inspection.opened().addKeys(file, List.of(key));
    snapshots.add(
        new Snapshot(
            inspection.nameOf(file),
            snapshot.index(),
            Files.size(file),
            key,
            SnapshotFile.claimedKek(file).toString()));
  }

  /// Authenticates a snapshot, and reads its rows unless a newer one has supplied the state.
  private void authenticate(StoredSnapshot snapshot, Kek kek) throws IOException {
    Path file = snapshot.file();
    SnapshotFile authentic =
        SnapshotFile.verify(file, kek::unwrap, progressOf("Authenticating", file))
            .requireSupported()
            .requireOf(inspection.cluster());
    snapshot.requireNamedAfter(authentic.lastApplied().position());
    if (state.isEmpty()) {
      StateTally tally = new StateTally(inspection.nameOf(file));
      authentic.forEachRow(tally::add, progressOf("Reading", file));
      state = Optional.of(tally);
    }
  }

  private LongConsumer progressOf(String action, Path file) throws IOException {
    String step = action + " " + file.getFileName();
    long size = Files.size(file);
    return done -> inspection.progress().show(step, done, size);
  }

  Bounded<Snapshot> snapshots() {
    return Bounded.of(snapshots, MAX_SNAPSHOTS);
  }

  /// The last index in the latest snapshot according to its name, or -1 if there is none.
  long latestIndex() {
    return latestIndex;
  }

  Optional<StateTally> state() {
    return state;
  }
}
