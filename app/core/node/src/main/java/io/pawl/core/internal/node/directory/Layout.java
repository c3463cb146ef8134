// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import java.nio.file.Path;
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
/// pawl.internal/backup         a backup that is being downloaded
/// pawl.internal/scheduled      a backup that is being copied to the backup directory
/// pawl.internal/published      the ledger of the scheduled backups that this node has written
/// pawl.internal/source         a backup that a new cluster is being built from
/// pawl.internal/lock           excludes other processes
/// ```
///
/// @param root is asked again for each path, so that it can refuse once the directory has been
///   replaced
record Layout(Supplier<Path> root) {
  // Not a dotfile, or `rm -r *` would delete a member's log and votes but keep its identity.
  static final String INTERNAL = "pawl.internal";
  static final String LOCK = "lock";

  Path member(String id) {
    return root.get().resolve(id);
  }

  Path log(String id) {
    return member(id).resolve("log");
  }

  Path internal() {
    return root.get().resolve(INTERNAL);
  }

  Path manifest() {
    return internal().resolve("node");
  }

  Path version() {
    return internal().resolve("version");
  }

  /// Only Pawl 5 created this path.
  Path kind() {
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

  Path backup() {
    return internal().resolve("backup");
  }

  Path scheduledBackup() {
    return internal().resolve("scheduled");
  }

  Path backupLedger() {
    return internal().resolve("published");
  }

  Path source() {
    return internal().resolve("source");
  }
}
