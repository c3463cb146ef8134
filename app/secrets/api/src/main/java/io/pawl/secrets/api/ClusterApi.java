// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import io.pawl.core.internal.protocol.Api;
import java.util.List;
import java.util.Optional;

/** The JSON bodies for restoring a backup. See {@link Api}. */
public final class ClusterApi {
  private ClusterApi() {}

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
}
