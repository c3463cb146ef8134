// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.offline.FileListing.Listing;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.DiskReport.Decrypted;
import io.pawl.app.cli.offline.report.DiskReport.Exposed;
import io.pawl.app.cli.offline.report.DiskReport.Member;
import io.pawl.app.cli.offline.report.Unexamined;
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
  private static final int MAX_UNEXAMINED_PATHS = 20;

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

  /// Checks the version, and returns the member that the manifest names. During a repair, that is
  /// the predecessor, because its successor may have no data yet.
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
    for (Path directory : members()) {
      Optional<OfflineLog> log = new RatisEngine().findIn(directory.resolve("log"));
      if (log.isPresent()) {
        return Optional.of(new Home(directory, log.get().cluster()));
      }
    }
    return Optional.empty();
  }

  private List<Path> members() throws IOException {
    return MoreFiles.listFiles(root).stream()
        .filter(path -> MemberIdentity.isValidId(String.valueOf(path.getFileName())))
        .filter(path -> !Files.isRegularFile(path))
        .sorted()
        .toList();
  }

  private DiskReport withoutMember() throws IOException {
    Listing listing = files.list(Optional.empty(), Optional.empty(), _ -> Optional.empty());
    Exposed exposed =
        new Exposed(
            /* member= */ Optional.empty(),
            listing.files(),
            /* log= */ Optional.empty(),
            /* nonces= */ List.of(),
            /* snapshots= */ new Bounded<>(List.of(), 0),
            /* store= */ Optional.empty());
    Unexamined unexamined =
        new Unexamined(namesOf(members()), namesOf(List.of()), listing.otherFiles());
    return new DiskReport(
        Printable.of(root), exposed, Optional.empty(), unexamined, problems.toBounded());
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
    boolean isLogSafe = problems.check(home.log(), () -> requireLog(home, log));
    SnapshotScan snapshots = new SnapshotScan(inspection);
    if (isLogSafe) {
      problems.check(log.directory(), () -> snapshots.read(log));
    }

    Optional<StateTally> stored = store.flatMap(StoreScan.Findings::state);
    Optional<StateTally> state = bestOf(stored, snapshots.state());
    Optional<KeyRing> ring = state.flatMap(StateTally::ring);
    LogScan entries =
        new LogScan(inspection, log, kek.map(it -> keys.logOf(home.cluster(), ring, it)), names);
    boolean hasEntries = log.exists() && problems.check(log.directory(), entries::readSegments);
    if (isLogSafe && hasEntries) {
      entries.checkFiles(snapshots.latestIndex(), state.map(StateTally::appliedIndex).orElse(0L));
    }
    stored.ifPresent(entries::checkSameHistory);
    snapshots.state().ifPresent(entries::checkSameHistory);
    stored.ifPresent(one -> snapshots.state().ifPresent(other -> checkSameState(one, other)));

    Optional<Path> generation = location.map(StoreScan::directory);
    Listing listing = files.list(Optional.of(directory), generation, inspection::keysOf);
    Exposed exposed =
        new Exposed(
            Optional.of(member),
            listing.files(),
            hasEntries ? Optional.of(entries.outline()) : Optional.empty(),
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
    List<Path> alternatives =
        problems.attempt(directory, () -> alternativesTo(directory, generation)).orElse(List.of());
    Unexamined unexamined =
        new Unexamined(
            namesOf(alternatives), namesOf(entries.tornSegments()), listing.otherFiles());
    return new DiskReport(Printable.of(root), exposed, decrypted, unexamined, problems.toBounded());
  }

  /// Returns the members and the stores other than those that were read. They are only named,
  /// because a sound directory can have one that is incomplete, or too old for the KEK.
  private List<Path> alternativesTo(Path member, Optional<Path> generation) throws IOException {
    Stream<Path> stores =
        MoreFiles.listFiles(member).stream()
            .filter(StoreScan::isStore)
            .filter(store -> generation.filter(it -> it.startsWith(store)).isEmpty());
    return Stream.concat(members().stream().filter(it -> !it.equals(member)), stores.sorted())
        .toList();
  }

  private Bounded<String> namesOf(List<Path> paths) {
    return Bounded.of(paths, MAX_UNEXAMINED_PATHS).map(files::nameOf);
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

  /// The log may have no entry that links a store to a snapshot at the same index.
  private void checkSameState(StateTally store, StateTally snapshot) {
    if (store.appliedIndex() == snapshot.appliedIndex()
        && !store.lastApplied().equals(snapshot.lastApplied())) {
      problems.add(
          LogError.SNAPSHOT_MALFORMED.fault(
              "%s and %s end at the same entry, but are from different histories.",
              snapshot.source(), store.source()));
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
