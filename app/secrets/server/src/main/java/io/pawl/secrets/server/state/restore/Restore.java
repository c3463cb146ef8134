// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * The restore that is under way. A cluster has at most one.
 *
 * @param id the revision that began it
 * @param key the storage key that its staged envelopes are encrypted under
 * @param updatedAt the revision of its latest step, by which the leader sees its progress
 * @param backupRevision the revision of the backup, once all of it has been staged
 */
public record Restore(long id, DekId key, Phase phase, long updatedAt, long backupRevision) {
  /** The phases in order. Any phase before {@link #CLEARING} can also lead to discarding. */
  public enum Phase {
    /** The backup's rows are being added to the staging table. Clients are served. */
    STAGING(1),
    /** The whole backup has been authenticated and staged. */
    STAGED(2),
    /** Writes are refused, so that a backup of the current state misses none. */
    FROZEN(3),
    /** The restore is committed. The current rows are being removed, and no client is served. */
    CLEARING(4),
    /** The staged rows are being moved to their tables. */
    LOADING(5),
    /** The restore was abandoned, and its staged rows are being removed. Clients are served. */
    DISCARDING(6);

    final int code;

    Phase(int code) {
      this.code = code;
    }

    /** Whether the tables hold neither the old state nor the restored one. */
    public boolean isCommitted() {
      return this == CLEARING || this == LOADING;
    }

    /** Whether the outcome is decided, and only the leader has work left. */
    public boolean isDecided() {
      return isCommitted() || this == DISCARDING;
    }
  }

  Bytes encode() {
    ByteWriter out = new ByteWriter().u64(id).u32(key.value()).u8(phase.code);
    return out.u64(updatedAt).u64(backupRevision).toBytes();
  }

  static Restore read(ByteReader in) {
    return new Restore(
        in.u64("id"),
        new DekId(in.u32("dek_id")),
        in.constant("phase", Phase.values(), phase -> phase.code),
        in.u64("updated_at"),
        in.u64("backup_revision"));
  }
}
