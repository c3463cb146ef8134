// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.keys.CachingKek;
import io.pawl.core.internal.node.keys.DataDirectoryEraser;
import io.pawl.core.internal.node.keys.SpaceReclaimer;
import io.pawl.core.internal.node.monitor.MemberMonitor;
import io.pawl.core.internal.replica.BackgroundTasks;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Task;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// The periodic work of a member that needs a real node: its disk and its KEK. All other work is in
/// [BackgroundTasks], which the simulation runs too.
final class Housekeeping {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final CachingKek kek;
  private final Replica replica;
  private final MemberMonitor monitor;

  private final AtomicBoolean isResumingJoin;

  Housekeeping(CachingKek kek, Replica replica, MemberMonitor monitor, boolean resumesJoin) {
    this.isResumingJoin = new AtomicBoolean(resumesJoin);
    this.kek = kek;
    this.replica = replica;
    this.monitor = monitor;
  }

  List<Task> list(DataDirectoryEraser erasure, SpaceReclaimer reclaimer, MemberDisk disk) {
    return List.of(
        new Task(INTERVAL, this::clearKekCache),
        new Task(DataDirectoryEraser.INTERVAL, () -> erasure.tick(replica.consensus().log())),
        new Task(INTERVAL, () -> eraseOnceJoined(erasure)),
        new Task(INTERVAL, reclaimer::tick),
        new Task(INTERVAL, disk::tick));
  }

  /// Rewrites the files of a member that has resumed an interrupted join, once it is ready. It had
  /// stored rows before it was a member, so a rekey may have missed them.
  private void eraseOnceJoined(DataDirectoryEraser erasure) {
    if (monitor.latest().problems().isEmpty() && isResumingJoin.getAndSet(false)) {
      erasure.rewriteSoon(replica.consensus().log());
    }
  }

  /// Zeroes the keys in the [CachingKek], so that a retired key does not stay in memory. The cache
  /// is kept while this member lacks a key or is catching up, because the member may have to start
  /// over and unwrap the keys again.
  private void clearKekCache() {
    if (!kek.isEmpty()) {
      replica
          .consensus()
          .log()
          .readBarrier()
          .thenAccept(isCurrent -> {
            if (isCurrent && replica.keys().unwrapped().problem().isEmpty()) {
              kek.clear();
            }
          });
    }
  }
}
