// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.LogFiles;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What a data directory says about its member. Reading it needs no lock and no key, and changes
/// nothing.
///
/// Normally, the manifest names the member. If the manifest is missing or damaged, or that member's
/// log has been erased, the directory may still hold a *lost* member: one whose log shows that it
/// has been part of a cluster. That member then takes precedence, so that its data is not
/// overlooked.
public final class StoredIdentity {
  private final Layout layout;
  private final LogEngine logs;
  private final Bytes manifest;
  private final Optional<MemberIdentity> member;
  private final boolean isFoundWithoutManifest;

  /// Reads a directory, which need not exist.
  ///
  /// @throws Fault `FILE_UNREADABLE` or `STORE_UNAVAILABLE`
  public static StoredIdentity read(Path directory, LogEngine logs) {
    return DiskFaults.get(directory, () -> new StoredIdentity(new Layout(() -> directory), logs));
  }

  StoredIdentity(Layout layout, LogEngine logs) throws IOException {
    this.layout = layout;
    this.logs = logs;
    Path file = layout.manifest();
    Bytes content = Bytes.EMPTY;
    Optional<MemberIdentity> named = Optional.empty();
    Optional<Fault> malformed = Optional.empty();
    try {
      // Unlike exists(), this is true if access is denied, which must not pass for a missing file.
      if (!Files.notExists(file)) {
        content = Bytes.wrap(SectorReader.readAll(file));
        named = Optional.of(NodeManifest.decode(content));
      }
    } catch (Fault fault) {
      malformed = Optional.of(fault);
    }
    Optional<MemberIdentity> lost =
        named.filter(this::hasLog).isPresent() ? Optional.empty() : findLostMember();
    if (lost.isEmpty() && malformed.isPresent()) {
      throw RequestError.FILE_UNREADABLE.fault("%s is corrupt. %s", file, malformed.get().detail());
    }
    this.manifest = content;
    this.member = lost.isPresent() ? lost : named;
    this.isFoundWithoutManifest = lost.isPresent();
  }

  private boolean hasLog(MemberIdentity named) {
    return !logs.files(layout.log(named.id()), named.clusterId()).isErased();
  }

  /// Returns the newest member that has been part of a cluster. It has no fingerprint, so it counts
  /// as a copy, and never runs under its id again.
  private Optional<MemberIdentity> findLostMember() throws IOException {
    List<Path> newestFirst =
        entriesOf(layout.created()).stream()
            .sorted(Comparator.comparingLong((Path it) -> it.toFile().lastModified()).reversed())
            .toList();
    for (Path marker : newestFirst) {
      String id = String.valueOf(marker.getFileName());
      Optional<? extends LogFiles> log =
          logs.findIn(layout.log(id))
              .filter(it -> MemberIdentity.isValidId(id) && !it.summarize().members().isEmpty());
      if (log.isPresent()) {
        return Optional.of(
            new MemberIdentity(
                id,
                log.get().cluster().toString(),
                /* bootstrapper= */ false,
                /* accepted= */ true,
                /* listen= */ "",
                /* fingerprint= */ "",
                /* origin= */ Optional.empty(),
                /* predecessor= */ Optional.empty(),
                /* fence= */ Optional.empty()));
      }
    }
    return Optional.empty();
  }

  /// The member, even in a copied directory, or empty if there is none.
  public Optional<MemberIdentity> member() {
    return member;
  }

  public Optional<DatabaseId> database() {
    return member.map(it -> it.clusterId().database());
  }

  /// The content of the manifest, which is empty if it is missing.
  Bytes manifest() {
    return manifest;
  }

  boolean isFoundWithoutManifest() {
    return isFoundWithoutManifest;
  }

  /// Throws if the directory only seems to be empty, because it contains the log of a member that
  /// has no marker file, as after a copy that omitted `pawl.internal`.
  ///
  /// @throws Fault `NODE_NOT_READY`
  public void requireNoLogWithoutMarker() {
    Path root = layout.root();
    try {
      for (Path entry : entriesOf(root)) {
        String id = String.valueOf(entry.getFileName());
        Path marker = layout.marker(id).file();
        if (MemberIdentity.isValidId(id)
            && Files.notExists(marker)
            && logs.findIn(layout.log(id)).isPresent()) {
          throw ClusterError.NODE_NOT_READY.fault(
              "%s has a member's log, but %s does not record it. Copy the whole data directory. If the rest is lost, create the empty file %s and its directories. To start without that data, move it out of the data directory.",
              entry, Layout.INTERNAL, marker);
        }
      }
    } catch (IOException e) {
      throw DiskFaults.unavailable(root, e);
    }
  }

  private static List<Path> entriesOf(Path directory) throws IOException {
    return Files.notExists(directory) ? List.of() : MoreFiles.listFiles(directory);
  }
}
