// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.core.internal.node.frontend.BackupSpool;
import io.pawl.core.internal.protocol.OperatorApi.Backup;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;

/**
 * Authorizes and audits backups. After the read barrier, any member has every acknowledged write.
 */
public record BackupService(BackupSpool spool) {

  /** It takes {@code sudo}, so that a policy which may read everything does not include it. */
  private static final Permission TAKE_BACKUPS = Permission.on("sys/backup", Capability.SUDO);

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
