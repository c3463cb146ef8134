// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.util.JavaUtils;

/**
 * The index up to which Ratis' updater thread has delivered entries to the state machine.
 *
 * <p>Ratis starts it at the last snapshot. After a restart, it would read and deliver a long log
 * that the store already contains, while new entries and the reads behind them wait.
 */
public final class RedeliveryPatch {
  private RedeliveryPatch() {}

  /** Never blocks. The division must have started. */
  public static long of(RaftServer.Division division) {
    Object state = RatisField.SERVER_STATE.get(division);
    return indexIn(((Supplier<?>) RatisField.UPDATER.get(state)).get()).get();
  }

  /**
   * Makes a division that has not started yet resume after the last applied entry. Ratis saves a
   * configuration only when it delivers the entry, so {@link RaftDirectory#prepare} must already
   * have saved the last configuration among the skipped entries.
   */
  public static void skipAppliedEntries(RaftServer.Division division) {
    Object state = RatisField.SERVER_STATE.get(division);
    Supplier<?> original = (Supplier<?>) RatisField.UPDATER.get(state);
    RatisField.UPDATER.set(state, JavaUtils.memoize(() -> advance(original.get(), division)));
  }

  private static Object advance(Object updater, RaftServer.Division division) {
    long applied = division.getStateMachine().getLastAppliedTermIndex().getIndex();
    var unused = indexIn(updater).updateToMax(applied, message -> {});
    return updater;
  }

  private static RaftLogIndex indexIn(Object updater) {
    return (RaftLogIndex) RatisField.UPDATER_INDEX.get(updater);
  }
}
