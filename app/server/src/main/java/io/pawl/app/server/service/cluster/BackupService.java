// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.ReplicatedLog;

/** Snapshots and backups. After the read barrier, any member has every acknowledged write. */
public record BackupService(ReplicatedLog log, Spool spool) {

  /** A backup that is ready for download. */
  public record Backup(String id, long length) {}

  /** Holds this member's latest backup until it has been downloaded. Its methods block. */
  public interface Spool {
    /** Writes a backup, which replaces the previous one. */
    Backup write();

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
        "backup.create", Permission.OPERATOR, context -> context.blocking(spool::write));
  }

  public Operation<Bytes> download(String id, long offset) {
    return Operation.read(
        "backup.download",
        Permission.OPERATOR,
        context -> context.blocking(() -> spool.read(id, offset)));
  }
}
