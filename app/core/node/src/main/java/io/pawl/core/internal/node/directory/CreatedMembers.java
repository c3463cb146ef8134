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
/// A member's files are no proof that they may be deleted, and neither is their absence from the
/// manifest: an operator may have copied them here. Pawl therefore writes a *marker file* for each
/// member that it creates, and deletes only those members that it has made *disposable*:
///
/// ```
/// allocate           writes the marker file of a new member, which is disposable
/// writeManifest      names it in the manifest, and makes the members that it replaces disposable
/// deleteDisposable   deletes the disposable members, but keeps those in the manifest for good
/// disown             deletes a member's marker file, which leaves its other files to the operator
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
    String listen = settings.listen().advertised().toString();
    try {
      makeDisposable(id);
      // The marker uses up some inodes there, so that no copy gets the same fingerprint.
      deleteTree(layout.scratch());
      String fingerprint = layout.marker(id).create(Files.createDirectory(layout.scratch()));
      deleteTree(layout.scratch());
      return MemberIdentity.of(id, cluster, bootstrapper, listen, fingerprint);
    } catch (IOException e) {
      // If the directory was replaced meanwhile, the layout throws that cause instead.
      throw DiskFaults.unavailable(layout.root(), e);
    }
  }

  /// Atomically and durably names this member in the manifest, unless it is there already. That
  /// protects the member from [#deleteDisposable].
  public void writeManifest(MemberIdentity member) {
    if (manifest.holds(member)) {
      return;
    }
    if (!member.bootstrapper() && !manifest.ids().contains(member.id())) {
      // Keeps an earlier release from opening the directory of a member that is still joining.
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
    if (Files.notExists(disposableFile(id), LinkOption.NOFOLLOW_LINKS)) {
      DurableFile.create(disposableFile(id), Bytes.EMPTY);
    }
  }

  private Path disposableFile(String id) {
    return layout.disposable().resolve(id);
  }

  /// Deletes the members that were replaced, and those that the manifest never named.
  public void deleteDisposable() {
    if (Files.notExists(layout.disposable())) {
      return;
    }
    for (String id : layout.namesIn(layout.disposable())) {
      if (manifest.ids().contains(id)) {
        DiskFaults.run(layout.root(), () -> Files.delete(disposableFile(id)));
      } else {
        delete(id);
      }
    }
  }

  /// Deletes a member that is not in the manifest. It stays disposable until the end, so that an
  /// interrupted deletion is finished later.
  public void delete(String id) {
    DiskFaults.run(
        layout.root(),
        () -> {
          new MemberFiles(layout, id, settings.engine()).delete();
          Files.deleteIfExists(layout.marker(id).file());
          Files.deleteIfExists(disposableFile(id));
        });
  }

  /// Leaves a member's files to the operator. Pawl will neither use nor delete them.
  public void disown(String id) {
    DiskFaults.run(
        layout.root(),
        () -> {
          Files.deleteIfExists(disposableFile(id));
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
