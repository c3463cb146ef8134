// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.Halts;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Daemon;
import org.jspecify.annotations.Nullable;

/// The thread group of a Ratis server, which fails the log when a vital thread dies. Ratis does not
/// notice such a death, so the member would look alive, but never commit or stand for election
/// again.
public final class DeadThreadPatch extends ThreadGroup {
  private volatile RaftServer.@Nullable Division division;

  public DeadThreadPatch(String name) {
    super(name);
  }

  /// Must be called before the division starts.
  public void watch(RaftServer.Division watched) {
    division = watched;
  }

  /// Lets a closed division be garbage collected. This group can outlive it, because a library may
  /// create a permanent thread or group on one of these threads, as MVStore does.
  public void unwatch() {
    division = null;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    RaftServer.Division watched = division;
    if (watched == null || !isFatal(watched, thread, failure)) {
      super.uncaughtException(thread, failure);
      return;
    }
    Fault cause = Halts.faultOf(failure);
    String detail = "The thread %s has died. %s".formatted(thread.getName(), cause.detail());
    Fault fault = new Fault(cause.sentinel(), detail, failure);
    watched.getStateMachine().event().notifyLogFailed(fault, /* failedEntry= */ null);
  }

  /// Returns whether a thread's death must fail the log. Only Ratis' own threads count, because the
  /// group can also contain threads of other pools, even an application's.
  ///
  /// An [Error] is always fatal. An exception is usually harmless, because a thread may throw one
  /// when the member changes its role. It is fatal only in the current leader's event thread, which
  /// Ratis neither guards nor replaces.
  private static boolean isFatal(RaftServer.Division division, Thread thread, Throwable failure) {
    return thread instanceof Daemon
        && (failure instanceof Error || isLeaderEventThread(division, thread));
  }

  private static boolean isLeaderEventThread(RaftServer.Division division, Thread thread) {
    Object role = RatisField.ROLE.get(division);
    Object leader = ((AtomicReference<?>) RatisField.LEADER_STATE.get(role)).get();
    return leader != null && thread.equals(RatisField.LEADER_THREAD.get(leader));
  }
}
