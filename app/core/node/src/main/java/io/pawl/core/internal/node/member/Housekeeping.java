// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.keys.CachingKek;
import io.pawl.core.internal.node.keys.DataDirectoryEraser;
import io.pawl.core.internal.node.keys.SpaceReclaimer;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.monitor.MemberMonitor;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.peers.BackupSpool;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.BackgroundTasks;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.cluster.PeriodicSurvey;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ResourceStack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Runs the background work of a member: the replica's periodic tasks, those that need a real disk
/// or KEK, and the scrubber. It also owns the parts that are tied to those tasks: the member's
/// monitor, its backups and their spool. None of this is needed to get the Raft log running.
final class Housekeeping {
  private static final Duration TASK_INTERVAL = Duration.ofSeconds(1);

  private final NodeResources resources;
  private final Replica replica;
  private final MemberDisk disk;
  private final DataDirectoryEraser eraser;
  private final Consumer<Fault> failMember;
  private final BackgroundTasks replicaTasks;
  private final SpaceReclaimer reclaimer;
  private final MemberMonitor monitor;
  private final MemberBackups backups;
  private final BackupSpool spool;

  Housekeeping(
      NodeResources resources,
      Replica replica,
      Collaborators collaborators,
      Consumer<Fault> failMember) {
    NodeSettings settings = resources.settings();
    this.resources = resources;
    this.replica = replica;
    this.disk = collaborators.disk();
    this.eraser = collaborators.eraser();
    this.failMember = failMember;
    this.replicaTasks =
        new BackgroundTasks(
            replica,
            collaborators.kekOrder()::permitsKeys,
            collaborators.admission().capacity()::observe);
    this.reclaimer = new SpaceReclaimer(eraser, log());
    this.monitor = newMonitor(collaborators.readiness());
    this.backups = new MemberBackups(settings, resources.kek(), replica, disk);
    this.spool =
        new BackupSpool(
            resources.directory().backups()::download, replica.applier(), settings::diskSpace);
  }

  private MemberMonitor newMonitor(Readiness readiness) {
    return new MemberMonitor(
        replica,
        readiness,
        replicaTasks.survey()::latest,
        address -> resources.peers().lastFailure(address).map(PeerFailure::reason),
        reclaimer::pauseReason);
  }

  /// Starts the periodic tasks, and the scrubber that checks the member's files.
  void start(MemberIdentity identity, boolean isResumingJoin, ResourceStack toClose) {
    for (Task task : periodicTasks(isResumingJoin)) {
      toClose.add(resources.scheduler().repeat(() -> runOrFail(task), task.interval()));
    }
    Scrubber scrubber =
        toClose.add(new Scrubber(identity.id(), replica.store(), log(), failMember));
    Duration interval = resources.settings().limits().scrubInterval();
    scrubber.start(resources.threads(), resources.scrubThread(), interval);
  }

  /// Returns the replica's tasks, and those that need a real disk or KEK.
  private List<Task> periodicTasks(boolean isResumingJoin) {
    AtomicBoolean mustErase = new AtomicBoolean(isResumingJoin);
    List<Task> periodic = new ArrayList<>(replicaTasks.list());
    periodic.add(new Task(TASK_INTERVAL, this::clearKekCache));
    periodic.add(new Task(DataDirectoryEraser.INTERVAL, () -> eraser.tick(log())));
    periodic.add(new Task(TASK_INTERVAL, () -> eraseOnceJoined(mustErase)));
    periodic.add(new Task(TASK_INTERVAL, reclaimer::tick));
    periodic.add(new Task(TASK_INTERVAL, disk::tick));
    periodic.add(
        new Task(BackupSpool.CHECK_INTERVAL, () -> spool.discardIfAbandoned(System.nanoTime())));
    if (resources.backups().isPresent()) {
      ScheduledBackups scheduledBackups = resources.backups().get();
      scheduledBackups.recheck();
      periodic.add(new Task(ScheduledBackups.TICK_INTERVAL, () -> scheduledBackups.tick(backups)));
    }
    return periodic;
  }

  /// An [Error] fails the member, because the scheduler would silently stop repeating the task.
  private void runOrFail(Task task) {
    try {
      task.action().run();
    } catch (Error e) {
      failMember.accept(Halts.faultOf(e));
    }
  }

  /// Rewrites the files of a member that has resumed an interrupted join, once it is ready. It had
  /// stored rows before it was a member, so a rekey may have missed them.
  ///
  /// @param mustErase is cleared, so that this happens only once
  private void eraseOnceJoined(AtomicBoolean mustErase) {
    if (monitor.latest().problems().isEmpty() && mustErase.getAndSet(false)) {
      eraser.rewriteSoon(log());
    }
  }

  /// Zeroes the keys in the [CachingKek], so that a retired key does not stay in memory. The cache
  /// is kept while this member lacks a key or is catching up, because the member may have to start
  /// over and unwrap the keys again.
  private void clearKekCache() {
    CachingKek kek = resources.kek();
    if (!kek.isEmpty()) {
      log()
          .readBarrier()
          .thenAccept(isCurrent -> {
            if (isCurrent && replica.keys().unwrapped().problem().isEmpty()) {
              kek.clear();
            }
          });
    }
  }

  PeriodicSurvey survey() {
    return replicaTasks.survey();
  }

  MemberMonitor monitor() {
    return monitor;
  }

  MemberBackups backups() {
    return backups;
  }

  BackupSpool spool() {
    return spool;
  }

  private RunningLog log() {
    return replica.consensus().log();
  }
}
