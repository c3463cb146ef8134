// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.DiskReport.Decrypted;
import io.pawl.app.cli.offline.report.DiskReport.Exposed;
import io.pawl.app.cli.offline.report.DiskReport.Member;
import io.pawl.app.cli.offline.report.LogOutline;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.NodeManifest;
import io.pawl.core.internal.node.directory.VersionMarker;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// Turns a member's data directory into a [DiskReport].
///
/// The directory may be evidence, so nothing here creates, changes or repairs a file. It may also
/// be damaged or hostile, so each part is read on its own, and a failure only adds to the
/// [Problems]. The store and the snapshots come first, because their key ring decrypts the log.
public final class DiskReader {
  private static final String INTERNAL = "pawl.internal";

  private final Path root;
  private final OfflineKeys keys;
  private final Optional<Kek> kek;
  private final Progress progress;
  private final FileListing files;
  private final Problems problems = new Problems();
  private final WriterNames names = new WriterNames();

  /// A member's directory, and the cluster that it belongs to.
  private record Home(Path directory, ClusterId cluster) {
    Path log() {
      return directory.resolve("log");
    }
  }

  private DiskReader(Path root, OfflineKeys keys, Progress progress) {
    this.root = root;
    this.keys = keys;
    this.kek = keys.configuredKek();
    this.progress = progress;
    this.files = new FileListing(root);
  }

  /// Reads a data directory.
  ///
  /// @param kek [KekLocation.Unconfigured] for the view of a thief
  /// @throws Fault if there is nothing to report: the path is no data directory of this release, a
  ///   member is running in it, or the KEK is unavailable
  public static DiskReport read(Path directory, KekLocation kek, Progress progress)
      throws IOException {
    if (!Files.isDirectory(directory)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is not a directory. Pass a member's data directory. For a backup or a snapshot, run `pawl backup check`.",
          directory);
    }
    try (OfflineKeys keys = new OfflineKeys(kek)) {
      DiskReader reader = new DiskReader(directory.toRealPath(), keys, progress);
      return SectorReader.withoutWriting(reader::read);
    }
  }

  private DiskReport read() throws IOException {
    Path internal = root.resolve(INTERNAL);
    requireStopped();
    Optional<Home> named =
        problems.check(internal, () -> FileListing.requireOrdinary(root, internal))
            ? readInternal(internal)
            : Optional.empty();
    Optional<Home> home = named.isPresent() ? named : findHome();
    if (home.isEmpty() && Files.notExists(internal, NOFOLLOW_LINKS)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is not a data directory. Pass the directory that contains %s.", root, INTERNAL);
    }
    DiskReport report = home.isPresent() ? readMember(home.get()) : withoutMember();
    // A member that has started meanwhile has made the report meaningless.
    requireStopped();
    return report;
  }

  private void requireStopped() throws IOException {
    Path internal = root.resolve(INTERNAL);
    if (Files.isRegularFile(internal.resolve("lock"), NOFOLLOW_LINKS)
        && DirectoryLock.isHeld(internal, "lock")) {
      throw StoreError.STORE_LOCKED.fault(
          "A member is running in %s. Stop it, or copy the directory and inspect the copy.", root);
    }
  }

  /// Checks the version, and returns the member that the manifest names.
  private Optional<Home> readInternal(Path internal) {
    Path version = internal.resolve("version");
    if (Files.isRegularFile(version) || Files.notExists(version)) {
      DataDirectory.requireOpenableVersion(root);
    }
    problems.check(version, () -> requireVersion(version));
    Path manifest = internal.resolve("node");
    return problems.attempt(
        manifest,
        () -> {
          MemberIdentity member =
              NodeManifest.decode(Bytes.wrap(SectorReader.readAll(manifest))).original();
          return new Home(root.resolve(member.id()), member.clusterId());
        });
  }

  private static void requireVersion(Path file) {
    if (!VersionMarker.open(() -> file).get().isAfter(ClusterVersion.INITIAL)) {
      throw RequestError.FILE_UNREADABLE.fault("%s is missing or corrupt.", file);
    }
  }

  /// Without a manifest, settles for the first member that has a log.
  private Optional<Home> findHome() throws IOException {
    for (Path directory : MoreFiles.listFiles(root).stream().sorted().toList()) {
      if (MemberIdentity.isValidId(String.valueOf(directory.getFileName()))) {
        Optional<OfflineLog> log = new RatisEngine().findIn(directory.resolve("log"));
        if (log.isPresent()) {
          return Optional.of(new Home(directory, log.get().cluster()));
        }
      }
    }
    return Optional.empty();
  }

  private DiskReport withoutMember() throws IOException {
    Exposed exposed =
        new Exposed(
            /* member= */ Optional.empty(),
            files.list(Optional.empty(), Optional.empty(), _ -> List.of()),
            /* log= */ Optional.empty(),
            /* nonces= */ List.of(),
            /* snapshots= */ new Bounded<>(List.of(), 0),
            /* store= */ Optional.empty());
    return new DiskReport(Printable.of(root), exposed, Optional.empty(), problems.toBounded());
  }

  private DiskReport readMember(Home home) throws IOException {
    Path directory = home.directory();
    if (!problems.check(directory, () -> requireDirectory(directory))) {
      return withoutMember();
    }
    Inspection inspection =
        new Inspection(home.cluster(), kek, files, problems, progress, new HashMap<>());
    Member member = new Member(files.nameOf(directory), home.cluster().database().toString());
    names.addMember(member.id());

    Optional<StoreScan> location =
        problems.attempt(directory, () -> StoreScan.locate(inspection, directory));
    Optional<StoreScan.Findings> store =
        location.flatMap(it -> problems.attempt(it.directory(), it::read));

    StoredLog log = StoredLog.of(new OfflineLog(home.log(), home.cluster()));
    boolean hasLog = problems.check(home.log(), () -> requireLog(home, log));
    SnapshotScan snapshots = new SnapshotScan(inspection);
    if (hasLog) {
      problems.check(log.directory(), () -> snapshots.read(log));
    }

    Optional<StateTally> state =
        bestOf(store.flatMap(StoreScan.Findings::state), snapshots.state());
    Optional<KeyRing> ring = state.flatMap(StateTally::ring);
    LogScan entries =
        new LogScan(inspection, log, kek.map(it -> keys.logOf(home.cluster(), ring, it)), names);
    long applied = state.map(StateTally::appliedIndex).orElse(0L);
    Optional<LogOutline> outline =
        hasLog
            ? problems.attempt(
                log.directory(), () -> entries.read(snapshots.latestIndex(), applied))
            : Optional.empty();

    Exposed exposed =
        new Exposed(
            Optional.of(member),
            files.list(
                Optional.of(directory), location.map(StoreScan::directory), inspection::keysOf),
            outline,
            entries.lanes(),
            snapshots.snapshots(),
            store.map(StoreScan.Findings::outline));
    Optional<Decrypted> decrypted =
        kek.map(it ->
                new Decrypted(
                    it.id(),
                    state.map(tally -> tally.outline(exposed.files().items(), names)),
                    store.flatMap(StoreScan.Findings::tree),
                    entries.contents()))
            .filter(DiskReader::hasFindings);
    return new DiskReport(Printable.of(root), exposed, decrypted, problems.toBounded());
  }

  private static void requireDirectory(Path directory) {
    if (Files.isSymbolicLink(directory)) {
      throw ClusterError.SYMLINK_FOUND.fault("%s is a symbolic link.", directory);
    }
    if (!Files.isDirectory(directory)) {
      throw LogError.LOG_DAMAGED.fault("%s is missing.", directory);
    }
  }

  private static void requireLog(Home home, StoredLog log) throws IOException {
    FileListing.requireOrdinary(home.directory(), home.log());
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

  private static boolean hasFindings(Decrypted decrypted) {
    return decrypted.state().isPresent()
        || decrypted.log().stream().anyMatch(span -> span.authenticEntries() > 0);
  }
}
