// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.offline.FileListing.Listing;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.DiskReport.Exposed;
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
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns a data directory into a [DiskReport]. This class checks that no node is running there, and
/// finds the member whose data it holds. A [MemberScan] then reads that member's files.
///
/// The directory may be evidence, so nothing here creates, changes or repairs a file. It may also
/// be damaged or hostile, so each part is read on its own, and a failure only adds to the
/// [Problems].
public final class DiskReader {
  private static final String INTERNAL = "pawl.internal";
  private static final int MAX_UNEXAMINED_PATHS = 20;

  private final Path root;
  private final OfflineKeys keys;
  private final Optional<Kek> kek;
  private final Progress progress;
  private final Problems problems = new Problems();

  /// A member's directory, and the cluster that it belongs to.
  private record Home(Path directory, ClusterId cluster) {}

  private DiskReader(Path root, OfflineKeys keys, Progress progress) {
    this.root = root;
    this.keys = keys;
    this.kek = keys.configuredKek();
    this.progress = progress;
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
    boolean isSafe = problems.check(internal, () -> OrdinaryFiles.requireTree(root, internal));
    Optional<Home> inManifest = isSafe ? readManifest(internal) : Optional.empty();
    Optional<Home> home = inManifest.isPresent() ? inManifest : findMemberWithLog();
    if (home.isEmpty() && Files.notExists(internal, NOFOLLOW_LINKS)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is not a data directory. Pass the directory that contains %s.", root, INTERNAL);
    }
    DiskReport report = home.isPresent() ? readMember(home.get()) : reportWithoutMember();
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

  /// Checks the version, and returns the member that the node's manifest names. During a repair, it
  /// names the damaged member and its replacement. This takes the damaged one, because the
  /// replacement may have no data yet.
  private Optional<Home> readManifest(Path internal) {
    Path version = internal.resolve("version");
    // Data of another release ends the inspection. A damaged version file is only reported.
    if (Files.isRegularFile(version) || Files.notExists(version)) {
      DataDirectory.requireOpenableVersion(root);
    }
    problems.check(version, () -> requireReadableVersion(version));
    Path manifest = internal.resolve("node");
    return problems.attempt(
        manifest,
        () -> {
          MemberIdentity member =
              NodeManifest.decode(Bytes.wrap(SectorReader.readAll(manifest))).original();
          return new Home(root.resolve(member.id()), member.clusterId());
        });
  }

  private static void requireReadableVersion(Path file) {
    if (!VersionMarker.open(() -> file).get().isAfter(ClusterVersion.INITIAL)) {
      throw RequestError.FILE_UNREADABLE.fault("%s is missing or corrupt.", file);
    }
  }

  /// Without a manifest, settles for the first member that has a log.
  private Optional<Home> findMemberWithLog() throws IOException {
    for (Path directory : memberDirectories()) {
      Optional<OfflineLog> log = new RatisEngine().findIn(directory.resolve("log"));
      if (log.isPresent()) {
        return Optional.of(new Home(directory, log.get().cluster()));
      }
    }
    return Optional.empty();
  }

  private List<Path> memberDirectories() throws IOException {
    return MoreFiles.listFiles(root).stream()
        .filter(path -> MemberIdentity.isValidId(String.valueOf(path.getFileName())))
        .filter(path -> !Files.isRegularFile(path))
        .sorted()
        .toList();
  }

  private DiskReport reportWithoutMember() throws IOException {
    Listing listing =
        new FileListing(
                root,
                /* memberDirectory= */ Optional.empty(),
                /* storeDirectory= */ Optional.empty(),
                new OpenedFiles())
            .list();
    Exposed exposed =
        new Exposed(
            /* member= */ Optional.empty(),
            listing.files(),
            /* log= */ Optional.empty(),
            /* nonces= */ List.of(),
            /* snapshots= */ new Bounded<>(List.of(), 0),
            /* store= */ Optional.empty());
    Unexamined unexamined =
        new Unexamined(
            namesOf(memberDirectories()),
            /* tornSegments= */ namesOf(List.of()),
            listing.otherFiles());
    return new DiskReport(
        Printable.of(root),
        exposed,
        /* decrypted= */ Optional.empty(),
        unexamined,
        problems.toBounded());
  }

  private DiskReport readMember(Home home) throws IOException {
    Path directory = home.directory();
    if (!problems.check(directory, () -> requireDirectory(directory))) {
      return reportWithoutMember();
    }
    Inspection inspection =
        new Inspection(root, home.cluster(), kek, new OpenedFiles(), problems, progress);
    MemberScan.Findings found = new MemberScan(inspection, keys, directory).read();
    List<Path> alternatives =
        problems
            .attempt(directory, () -> alternativesTo(directory, found.storeDirectory()))
            .orElse(List.of());
    Unexamined unexamined =
        new Unexamined(namesOf(alternatives), namesOf(found.tornSegments()), found.otherFiles());
    return new DiskReport(
        Printable.of(root), found.exposed(), found.decrypted(), unexamined, problems.toBounded());
  }

  /// Returns the members and the stores other than those that were read. They are only named,
  /// because a sound directory can have one that is incomplete, or too old for the KEK.
  private List<Path> alternativesTo(Path member, Optional<Path> storeDirectory) throws IOException {
    Stream<Path> stores =
        MoreFiles.listFiles(member).stream()
            .filter(StoreScan::isStore)
            .filter(store -> storeDirectory.filter(it -> it.startsWith(store)).isEmpty());
    return Stream.concat(
            memberDirectories().stream().filter(it -> !it.equals(member)), stores.sorted())
        .toList();
  }

  private Bounded<String> namesOf(List<Path> paths) {
    return Bounded.of(paths, MAX_UNEXAMINED_PATHS).map(path -> Printable.relativePath(root, path));
  }

  private static void requireDirectory(Path directory) {
    if (Files.isSymbolicLink(directory)) {
      throw ClusterError.SYMLINK_FOUND.fault("%s is a symbolic link.", directory);
    }
    if (!Files.isDirectory(directory)) {
      throw LogError.LOG_DAMAGED.fault("%s is missing.", directory);
    }
  }
}
