// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogMaintenance;
import io.pawl.secrets.api.ClusterApi.Backup;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;

/** Snapshots and backups. After the read barrier, any member has every acknowledged write. */
public record BackupService(LogMaintenance log, Spool spool) {

  /** It takes {@code sudo}, so that a policy which may read everything does not include it. */
  private static final Permission TAKE_BACKUPS = Permission.on("sys/backup", Capability.SUDO);

  /** Holds this member's latest backup until it has been downloaded. Its methods block. */
  public interface Spool {
    /**
     * Writes a backup, which replaces the previous one. Only an operator's may replace that of an
     * operator, or use the disk reserve.
     */
    Backup write(boolean isForOperator);

    /** Reads the part that starts at the offset. The backup is discarded after its last part. */
    Bytes read(String id, long offset);
  }

  /** Writes a snapshot on this member, and purges its log up to there. */
  public Operation<LogPosition> snapshot() {
    return Operation.readThenWrite(
        "snapshot", Permission.OPERATOR, context -> context.resume(log.takeSnapshot()));
  }

  public Operation<Backup> create() {
    return Operation.readThenWrite(
        "backup.create",
        TAKE_BACKUPS,
        context -> {
          boolean isOperator = context.permits(Permission.OPERATOR);
          return context.blocking(() -> spool.write(isOperator));
        });
  }

  public Operation<Bytes> download(String id, long offset) {
    return Operation.read(
        "backup.download", TAKE_BACKUPS, context -> context.blocking(() -> spool.read(id, offset)));
  }
}
