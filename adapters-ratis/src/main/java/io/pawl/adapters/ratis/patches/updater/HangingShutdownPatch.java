// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * A shutdown waits until Ratis' updater thread has applied all committed entries. If the state
 * machine throws during that wait, the thread neither applies them nor exits, and spins forever.
 */
public final class HangingShutdownPatch {
  private HangingShutdownPatch() {}

  /** Lets the thread exit without applying more entries. Call this before throwing on it. */
  public static void allowExit(RaftServer.Division division) {
    Object updater = Updater.of(division);
    @SuppressWarnings("unchecked") // This is the field's declared type.
    var stopIndex = (AtomicReference<Long>) RatisField.UPDATER_STOP_INDEX.get(updater);
    stopIndex.set(RaftLog.INVALID_LOG_INDEX);
  }
}
