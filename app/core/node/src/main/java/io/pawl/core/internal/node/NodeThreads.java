// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.replica.call.ApplicationExecutors;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.Watches;
import io.pawl.ports.support.SystemScheduler;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** The threads of a node. Only that of the lifecycle starts before it has work. */
record NodeThreads(
    ThreadOwner owner,
    Executor lifecycle,
    SystemScheduler background,
    SystemScheduler calls,
    Executor scrub,
    ApplicationExecutors application) {

  /** Keeps a burst of functions that block from using up the threads of the process. */
  private static final int MAX_FUNCTION_THREADS = 512;

  /**
   * Allows one thread per call. A callback may wait for another call, whose result needs a thread
   * of the same pool, so a smaller pool could deadlock.
   */
  private static final int MAX_CALLBACK_THREADS = 2 * Calls.MAX_CALLS;

  /** Calls get their own threads, so that they cannot hold up the node's work. */
  static NodeThreads of(ThreadOwner owner, InstantSource wallClock) {
    return new NodeThreads(
        owner,
        owner.prestartedThread(ThreadRole.LIFECYCLE),
        new SystemScheduler(wallClock, owner, ThreadRole.BACKGROUND),
        new SystemScheduler(wallClock, owner, ThreadRole.CALL),
        owner.pool(ThreadRole.SCRUB, 1),
        new ApplicationExecutors(
            owner.elasticPool(ThreadRole.FUNCTION, MAX_FUNCTION_THREADS),
            owner.elasticPool(ThreadRole.CALLBACK, MAX_CALLBACK_THREADS),
            owner.elasticPool(ThreadRole.WATCH, Watches.MAX_WATCHES),
            ApplicationExecutors.Caller.BLOCKS));
  }
}
