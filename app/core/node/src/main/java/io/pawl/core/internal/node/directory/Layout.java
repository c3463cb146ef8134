// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// The paths in a data directory.
///
/// ```
/// ID/                          the MemberFiles of member ID
/// pawl.internal/node           the NodeManifest, which names the current member
/// pawl.internal/version        the cluster version, see VersionMarker
/// pawl.internal/created/ID     a CopyMarker for each member directory that Pawl created
/// pawl.internal/disposable/ID  allows member ID to be deleted, unless the manifest names it
/// pawl.internal/scratch/       temporary files, while a marker is being created
/// pawl.internal/backup         a backup that is being downloaded, see BackupFiles
/// pawl.internal/scheduled      a backup that is being copied to the backup directory
/// pawl.internal/published      the ledger of the scheduled backups that this node has written
/// pawl.internal/source         a backup that a recovery builds its new cluster from
/// pawl.internal/lock           excludes other processes
/// ```
final class Layout {
  // Not a dotfile, or `rm -r *` would delete a member's log and votes but keep its identity.
  static final String INTERNAL = "pawl.internal";
  static final String LOCK = "lock";

  private final Supplier<Path> root;

  /// @param root is called for each path, so that it can throw once the directory has been replaced
  Layout(Supplier<Path> root) {
    this.root = root;
  }

  Path root() {
    return root.get();
  }

  Path member(String id) {
    return root().resolve(id);
  }

  Path log(String id) {
    return member(id).resolve("log");
  }

  Path internal() {
    return root().resolve(INTERNAL);
  }

  Path manifest() {
    return internal().resolve("node");
  }

  Path version() {
    return internal().resolve("version");
  }

  /// Only Pawl 5 created this path, so it identifies a directory that is too old to open.
  Path release5Kind() {
    return internal().resolve("kind");
  }

  Path created() {
    return internal().resolve("created");
  }

  CopyMarker marker(String id) {
    return new CopyMarker(created().resolve(id));
  }

  Path disposable() {
    return internal().resolve("disposable");
  }

  Path scratch() {
    return internal().resolve("scratch");
  }

  /// Lists a directory within the data directory.
  List<String> namesIn(Path directory) {
    List<Path> entries = DiskFaults.get(root(), () -> MoreFiles.listFiles(directory));
    return entries.stream().map(entry -> String.valueOf(entry.getFileName())).toList();
  }
}
