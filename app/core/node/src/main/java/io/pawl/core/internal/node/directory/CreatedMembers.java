// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static io.pawl.core.internal.node.directory.MemberFiles.deleteTree;

import com.google.common.collect.Sets;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Creates the members of a data directory, and deletes those that are no longer needed.
///
/// An operator may have copied a member's files here, so Pawl deletes only what it has recorded as
/// its own. It keeps two empty files for that. A *marker* shows that Pawl created the member, and a
/// *disposable flag* allows the member to be deleted:
///
/// ```
/// allocate           writes the flag and the marker of a new member
/// writeManifest      names a member in the manifest, and flags the members that it replaces
/// deleteDisposable   deletes each flagged member, or clears its flag if the manifest names it
/// delete             deletes one member at once, whether or not it is flagged
/// disown             removes the flag and the marker, which leaves the files to the operator
/// ```
public final class CreatedMembers {
  private final NodeSettings settings;
  private final Layout layout;
  private final NodeManifest manifest;
  private final VersionMarker version;

  CreatedMembers(
      NodeSettings settings, Layout layout, NodeManifest manifest, VersionMarker version) {
    this.settings = settings;
    this.layout = layout;
    this.manifest = manifest;
    this.version = version;
  }

  /// Returns the ids of all members that this directory holds, even damaged or copied ones.
  public List<String> ids() {
    List<String> withMarker = layout.namesIn(layout.created());
    return List.copyOf(Sets.union(manifest.ids(), Set.copyOf(withMarker)));
  }

  /// Picks the id of a new member, and writes its marker file. Call this before creating its other
  /// files, so that a crash cannot leave files without a marker.
  public MemberIdentity allocate(ClusterId cluster, boolean bootstrapper) {
    String id = RaftMember.id(settings.name(), new SecureRandom().nextInt());
    String listen = settings.raft().advertised().toString();
    try {
      makeDisposable(id);
      return MemberIdentity.of(id, cluster, bootstrapper, listen, createMarker(id));
    } catch (IOException e) {
      // If the directory was replaced meanwhile, layout.root() throws DIRECTORY_REPLACED instead.
      throw DiskFaults.unavailable(layout.root(), e);
    }
  }

  /// Returns the fingerprint of the new [CopyMarker], which needs an empty scratch directory.
  private String createMarker(String id) throws IOException {
    deleteTree(layout.scratch());
    String fingerprint = layout.marker(id).create(Files.createDirectory(layout.scratch()));
    deleteTree(layout.scratch());
    return fingerprint;
  }

  /// Atomically and durably names this member in the manifest, unless it is there already. That
  /// protects the member from [#deleteDisposable]. For a new member that will join a cluster, this
  /// first raises the [VersionMarker], so that an earlier release cannot open the directory during
  /// the join.
  public void writeManifest(MemberIdentity member) {
    if (manifest.holds(member)) {
      return;
    }
    if (!member.bootstrapper() && !manifest.ids().contains(member.id())) {
      version.raiseTo(ClusterVersion.OLDEST_OPENABLE);
    }
    DiskFaults.run(
        layout.root(),
        () -> {
          for (String replaced : Sets.difference(manifest.ids(), NodeManifest.idsOf(member))) {
            makeDisposableUnlessDisowned(replaced);
          }
          manifest.write(member);
        });
  }

  private void makeDisposableUnlessDisowned(String id) throws IOException {
    if (Files.exists(layout.marker(id).file())) {
      makeDisposable(id);
    }
  }

  private void makeDisposable(String id) throws IOException {
    DurableFile.createDirectories(layout.disposable());
    if (Files.notExists(disposableFlag(id), LinkOption.NOFOLLOW_LINKS)) {
      DurableFile.create(disposableFlag(id), Bytes.EMPTY);
    }
  }

  private Path disposableFlag(String id) {
    return layout.disposable().resolve(id);
  }

  /// Deletes the members that were replaced, and those that the manifest never named.
  public void deleteDisposable() {
    if (Files.notExists(layout.disposable())) {
      return;
    }
    for (String id : layout.namesIn(layout.disposable())) {
      if (manifest.ids().contains(id)) {
        DiskFaults.run(layout.root(), () -> Files.delete(disposableFlag(id)));
      } else {
        delete(id);
      }
    }
  }

  /// Deletes a member. The caller must know that the manifest does not name it. Its flag is removed
  /// last, so that an interrupted deletion is finished later.
  public void delete(String id) {
    DiskFaults.run(
        layout.root(),
        () -> {
          new MemberFiles(layout, id, settings.engine()).delete();
          Files.deleteIfExists(layout.marker(id).file());
          Files.deleteIfExists(disposableFlag(id));
        });
  }

  /// Leaves a member's files to the operator. Pawl will neither use nor delete them.
  public void disown(String id) {
    DiskFaults.run(
        layout.root(),
        () -> {
          Files.deleteIfExists(disposableFlag(id));
          Files.deleteIfExists(layout.marker(id).file());
        });
  }

  /// Disowns every other member that has a log, and returns their directories.
  public List<Path> disownAllExcept(List<MemberIdentity> own) {
    List<Path> disowned = new ArrayList<>();
    for (String id : layout.namesIn(layout.created())) {
      if (own.stream().noneMatch(it -> it.id().equals(id)) && Files.exists(layout.log(id))) {
        disown(id);
        disowned.add(layout.member(id));
      }
    }
    return disowned;
  }
}
