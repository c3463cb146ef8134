// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Follows the changes to a member's store. It runs on the applier's thread, and must not block.
public interface ApplyListener {
  /// For an applier that serves no transactions, such as that of an offline tool.
  ApplyListener NONE = new ApplyListener() {};

  /// Wraps the commit of a log entry's writes to the store.
  ///
  /// @param results one for each proposal
  /// @param commit changes the store. The listener must run it exactly once
  default void aroundCommit(
      List<Proposal> entry,
      List<Result> results,
      Map<Bytes, Optional<Bytes>> writes,
      Runnable commit) {
    commit.run();
  }

  /// Follows the installation of a snapshot, which may have changed any row.
  default void afterInstallation() {}
}
