// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// Keeps a shutdown from hanging after an entry has failed to apply.
///
/// A shutdown waits until Ratis' updater thread has applied all committed entries. If applying one
/// fails during that wait, the thread neither applies the rest nor exits, and spins forever.
///
/// The state machine cannot see every such failure, because Ratis writes configurations itself.
/// However, the spinning thread keeps reading the log's commit index, so this patch gives it a view
/// of the log that lets it exit once it has failed.
public final class HangingShutdownPatch {
  private HangingShutdownPatch() {}

  /// Patches a division that has not started yet.
  public static void install(RaftServer.Division division) {
    Updater.onCreation(division, HangingShutdownPatch::replaceLog);
  }

  private static void replaceLog(Object updater) {
    Interceptor.Handler exitIfFailed =
        call -> {
          if (Updater.isInState(updater, "EXCEPTION")) {
            allowExit(updater);
          }
          return call.proceed();
        };
    RaftLog log = (RaftLog) RatisField.UPDATER_LOG.get(updater);
    RatisField.UPDATER_LOG.set(
        updater, Interceptor.wrap(RaftLog.class, log, Map.of(), exitIfFailed));
  }

  /// The updater exits once it has applied the entry at its stop index. This sets that index to -1,
  /// which the updater has always reached.
  private static void allowExit(Object updater) {
    @SuppressWarnings("unchecked") // This is the field's declared type.
    var stopIndex = (AtomicReference<Long>) RatisField.UPDATER_STOP_INDEX.get(updater);
    stopIndex.set(RaftLog.INVALID_LOG_INDEX);
  }
}
