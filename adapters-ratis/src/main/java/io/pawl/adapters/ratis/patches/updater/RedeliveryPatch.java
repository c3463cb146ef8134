// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogIndex;

/// Skips the entries that the state machine applied before a restart.
///
/// Ratis would deliver all entries since the last snapshot again. It would read a long log that the
/// store already contains, while new entries and the reads behind them wait.
public final class RedeliveryPatch {
  private RedeliveryPatch() {}

  /// Makes a division that has not started yet resume after the last applied entry. Ratis saves a
  /// configuration only when it delivers the entry, so `LogRecovery` must already have saved the
  /// last configuration among the skipped entries.
  public static void install(RaftServer.Division division) {
    Updater.onCreation(
        division,
        updater -> {
          long applied = division.getStateMachine().getLastAppliedTermIndex().getIndex();
          indexIn(updater).updateToMax(applied, _ -> {});
        });
  }

  /// Returns the last index that a started division has delivered or skipped. Never blocks.
  public static long deliveredIndex(RaftServer.Division division) {
    return indexIn(Updater.of(division)).get();
  }

  private static RaftLogIndex indexIn(Object updater) {
    return (RaftLogIndex) RatisField.UPDATER_INDEX.get(updater);
  }
}
