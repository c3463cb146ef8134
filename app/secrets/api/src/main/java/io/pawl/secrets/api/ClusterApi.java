// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import java.util.List;
import java.util.Optional;

/** The JSON bodies for upgrades, initialization, backups and restores. See {@link Api}. */
public final class ClusterApi {
  private ClusterApi() {}

  /** The cluster version after an upgrade, and whether this request raised it. */
  public record Upgraded(int clusterVersion, boolean raised) {}

  /** The id of a newly initialized cluster. */
  public record InitResponse(String cluster) {}

  /**
   * Initializes a cluster from the backup that was uploaded.
   *
   * @param deny the principals to suspend before it serves, which must exist in the backup
   * @param denyNew further ones, which need not
   */
  public record InitRequest(
      boolean keepTokens, List<String> deny, Optional<List<String>> denyNew) {}

  /** Begins to restore a backup of this length, in bytes, on a running cluster. */
  public record RestoreRequest(long length, boolean keepTokens) {}

  /** The progress of a restore, which loads the batches that it has staged after its commit. */
  public record RestoreStatus(Outcome outcome, long staged, long loaded) {
    /** A restore is {@code SUPERSEDED} once a later one is committed, whatever became of it. */
    public enum Outcome {
      UNDECIDED,
      COMMITTED,
      FINISHED,
      ABANDONED,
      SUPERSEDED
    }
  }

  /**
   * A backup that is ready to be downloaded, in chunks, from the member that wrote it.
   *
   * @param id identifies the backup in {@code GET /v1/backup?id=ID&from=BYTE}
   */
  public record Backup(String id, long length) {}
}
