// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.ports.peers.DiskSpace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/// A member, with what the [Frontend] keeps for as long as that member runs.
public final class ServedMember {
  private static final Duration SPOOL_CHECK_INTERVAL = Duration.ofMinutes(1);

  final Replica replica;
  final BackupSpool backups;
  final ClusterHeaders headers;

  /// @param spool returns a file on the data disk for a backup, which a restart deletes. It throws
  ///   once the data directory has been replaced
  public ServedMember(Replica replica, Supplier<Path> spool, Supplier<DiskSpace> disk) {
    this.replica = replica;
    this.backups = new BackupSpool(spool, replica.applier(), disk);
    this.headers = new ClusterHeaders(replica);
  }

  /// Deletes a backup that is no longer being downloaded.
  public Task spoolCleanup() {
    return new Task(SPOOL_CHECK_INTERVAL, () -> backups.discardIfAbandoned(System.nanoTime()));
  }
}
