// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.directory.DiskFaults;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/// Writes and verifies the backups of a running member, both for the [ScheduledBackups] and when
/// the application [asks for one][#publish].
final class MemberBackups implements ScheduledBackups.Source {
  private final NodeSettings settings;
  private final Kek kek;
  private final Replica replica;
  private final MemberDisk disk;

  MemberBackups(NodeSettings settings, Kek kek, Replica replica, MemberDisk disk) {
    this.settings = settings;
    this.kek = kek;
    this.replica = replica;
    this.disk = disk;
  }

  @Override
  public Optional<ClusterId> catchUp() {
    State state = replica.state();
    boolean isServing =
        replica.consensus().log().readBarrier().join() && KeyRing.storedIn(state).isPresent();
    return isServing ? Optional.of(replica.clusterId()) : Optional.empty();
  }

  @Override
  public long marginBytes() {
    return disk.backupMargin();
  }

  @Override
  public void write(Path file) {
    replica.applier().writeBackup(file, marginBytes());
  }

  @Override
  public void verify(Path file) {
    if (!SnapshotFile.verify(file, kek::unwrap).cluster().equals(replica.clusterId())) {
      throw LogError.SNAPSHOT_FOREIGN.fault("%s is not of the current cluster.", file);
    }
  }

  /// Writes a backup to a new file, which appears once it is verified.
  void publish(Path file) {
    Path partial = file.resolveSibling(UUID.randomUUID() + ".partial");
    try {
      replica.applier().writeBackup(partial, settings.diskSpace().margin());
      verify(partial);
      Files.move(partial, file);
      DurableFile.sync(file.resolveSibling("."));
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    } finally {
      partial.toFile().delete();
    }
  }
}
