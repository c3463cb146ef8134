// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

/** Follows {@link ClusterAdmin#restore}, on the calling thread. */
@FunctionalInterface
public interface RestoreListener {
  /** The steps of a restore, in order. */
  enum Step {
    /** The cluster verifies and stages the backup, and still serves clients. */
    UPLOADING,
    /** Writes are frozen, and the current state is being saved. */
    SAVING,
    /** The restore is committed. It finishes even if this client stops. */
    LOADING
  }

  /** Reports how many bytes a step has processed, out of a total that is 0 if it is unknown. */
  void onProgress(Step step, long bytes, long totalBytes);
}
