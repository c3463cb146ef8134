// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.MemberFiles;
import io.pawl.core.internal.node.keys.CachingKek;
import io.pawl.core.internal.node.keys.DataDirectoryEraser;
import io.pawl.core.internal.node.keys.KekOrderCheck;
import io.pawl.core.internal.node.keys.SpaceReclaimer;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.monitor.MemberMonitor;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.peers.BackupSpool;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.replica.BackgroundTasks;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.DivergenceCheck;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.core.internal.replica.keys.KeyCounts;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A member of a cluster in this process: a [Replica] on the real adapters. A node [starts][#start]
/// one when it starts or joins, and again after each repair.
public final class RunningMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningMember.class);
  private static final Duration TASK_INTERVAL = Duration.ofSeconds(1);

  private final NodeResources resources;
  private final RaftMember self;
  private final Replica replica;
  private final Admission admission;
  private final CompletableFuture<Fault> failure;
  private final BackgroundTasks tasks;
  private final SpaceReclaimer reclaimer;
  private final MemberMonitor monitor;
  private final MemberBackups backups;
  private final BackupSpool spool;
  private final DivergenceCheck divergence;
  private final ResourceStack parts;

  /// Starts the member that is stored in the data directory. Its log is running when this method
  /// returns, but may not have a leader yet.
  ///
  /// @param lifecycle returns the node's current lifecycle, which knows whether the cluster has
  ///   confirmed the member
  /// @throws Fault if the member cannot start. Everything that was opened is closed
  public static RunningMember start(
      NodeResources resources, MemberIdentity identity, Supplier<Lifecycle> lifecycle) {
    KeyCounts counts = resources.status().keyCounts();
    try {
      RunningMember member = startParts(resources, identity, lifecycle);
      member.failure().thenAccept(counts::countIfNotAuthentic);
      return member;
    } catch (Fault fault) {
      counts.countIfNotAuthentic(fault);
      throw fault;
    }
  }

  /// The steps of a start. What they add to `parts` is closed from the bottom up.
  private static RunningMember startParts(
      NodeResources resources, MemberIdentity identity, Supplier<Lifecycle> lifecycle) {
    NodeSettings settings = resources.settings();
    DataDirectory directory = resources.directory();
    MemberFiles files = directory.filesOf(identity);
    CompletableFuture<Fault> failure = new CompletableFuture<>();
    Consumer<Fault> fail = failure::complete;
    return ResourceStack.ownedBy(parts -> {
      // 1. Open the store.
      requireLog(directory, identity);
      LocalStore store = parts.add(openStore(resources, identity, fail));
      parts.add(() -> syncBeforeRepair(store, failure));
      State stored = new State(store);
      boolean isResumingJoin = identity.isJoining() && ApplicationRows.count(stored) > 0;
      boolean mayBootstrap = identity.mayBootstrap(stored);

      // 2. If the KEK is being replaced, check that the old and the new one are not swapped.
      KekOrderCheck kekOrder = new KekOrderCheck(resources.kek(), identity, stored, fail);
      kekOrder.requireNotSwapped(resources.entropy(), directory, mayBootstrap);

      // 3. Create the helpers that the replica and the log will call. None of them runs by itself.
      MemberDisk disk = new MemberDisk(settings::diskSpace, store, files::storeDirectory, fail);
      DataDirectoryEraser eraser =
          new DataDirectoryEraser(
              settings, directory, resources.scheduler(), identity, store, fail);
      Admission admission = new Admission(settings, disk, stored);
      StatusReporter reporter =
          new StatusReporter(resources.status(), identity, disk, admission.capacity(), lifecycle);

      // 4. Unwrap the data keys with the KEK. A new database generates its first keys instead.
      Replica.Settings replicaSettings =
          replicaSettings(resources, identity, mayBootstrap, disk, eraser, reporter);
      Replica.Prepared prepared = parts.add(Replica.unwrapKeys(replicaSettings, store));

      // 5. Start the Raft log, which from now on applies its entries to the store.
      RunningLog log = startRaftLog(resources, identity, mayBootstrap, prepared, admission, fail);
      Replica replica = prepared.attach(log);
      disk.attach(log);

      // 6. Admit writes at once, unless the member must first survey its peers.
      admission.skipSurveyIfNeedless(identity, log.members());

      // 7. Delete the stores that an earlier choice of engine has left.
      files.deleteOtherStores();

      // 8. Create the member, with the monitor of its readiness and the writer of its backups.
      RunningMember member =
          new RunningMember(
              resources,
              identity,
              replica,
              kekOrder,
              disk,
              eraser,
              admission,
              reporter,
              failure,
              parts);

      // 9. Start its periodic tasks, and the scrubber that checks its files.
      for (Task task : member.periodicTasks(disk, eraser, isResumingJoin)) {
        parts.add(resources.scheduler().repeat(() -> member.runOrFail(task), task.interval()));
      }
      parts
          .add(new Scrubber(identity.id(), store, log, fail))
          .start(resources.threads(), resources.scrubThread(), settings.limits().scrubInterval());
      return member;
    });
  }

  /// Every member gets a log before the manifest names it, so a missing log means data loss.
  private static void requireLog(DataDirectory directory, MemberIdentity identity) {
    if (directory.logOf(identity).isErased()) {
      throw LogError.LOG_DAMAGED.fault(
          "%s is missing or empty.", directory.filesOf(identity).log());
    }
  }

  private static LocalStore openStore(
      NodeResources resources, MemberIdentity identity, Consumer<Fault> fail) {
    return new StoreOpener(
            resources.settings(), resources.directory(), resources.kek(), resources.entropy())
        .open(identity, resources.scheduler()::nanos, fail);
  }

  /// Syncs the store if the log or the snapshot is damaged. Closing a store may drop its latest
  /// commits, because the next start normally replays them from the log.
  private static void syncBeforeRepair(LocalStore store, CompletableFuture<Fault> failure) {
    Fault cause = failure.getNow(null);
    if (cause != null && Damage.isDamage(cause) && cause.sentinel() != StoreError.STORE_CORRUPTED) {
      try {
        store.sync();
      } catch (Fault fault) {
        LOG.warn("Cannot sync the store before the repair. {}", fault.getMessage());
      }
    }
  }

  private static Replica.Settings replicaSettings(
      NodeResources resources,
      MemberIdentity identity,
      boolean mayBootstrap,
      MemberDisk disk,
      DataDirectoryEraser eraser,
      StatusReporter reporter) {
    NodeSettings settings = resources.settings();
    return new Replica.Settings(
        identity.clusterId(),
        settings.self(identity.id()).name(),
        mayBootstrap,
        new Replica.Ports(
            resources.kek(), resources.peers(), resources.entropy(), resources.scheduler()),
        settings.diskSpace().reserve(),
        resources.directory().version()::raiseTo,
        reporter::status,
        eraser,
        disk::compactStore,
        /* onJobFailure= */ _ -> {},
        resources.status().keyCounts());
  }

  private static RunningLog startRaftLog(
      NodeResources resources,
      MemberIdentity identity,
      boolean mayBootstrap,
      Replica.Prepared replica,
      Admission admission,
      Consumer<Fault> fail) {
    NodeSettings settings = resources.settings();
    NodeStatus status = resources.status();
    RaftMember self = settings.self(identity.id());
    StoreApplier applier = replica.applier();
    LogSettings.Builder log =
        LogSettings.builder(self, resources.directory().logOf(identity))
            .initialMembers(mayBootstrap ? List.of(self) : List.of())
            .snapshotEvery(settings.limits().snapshotEvery())
            .clusterVersion(applier::clusterVersion)
            .notReadyReason(
                () -> status.shutdown().map(ReadinessProblem::message).or(replica::whyCannotLead))
            .onUnusableSnapshot(status.keyCounts()::countIfNotAuthentic)
            .admission(admission::admit);
    settings.raftBind().ifPresent(log::bind);
    resources.credentials().ifPresent(it -> log.tls(it.members().context(), settings.wallClock()));
    return settings
        .logEngine()
        .start(log.build(), applier, /* snapshots= */ applier, replica.cipher(), fail);
  }

  private RunningMember(
      NodeResources resources,
      MemberIdentity identity,
      Replica replica,
      KekOrderCheck kekOrder,
      MemberDisk disk,
      DataDirectoryEraser eraser,
      Admission admission,
      StatusReporter reporter,
      CompletableFuture<Fault> failure,
      ResourceStack parts) {
    NodeSettings settings = resources.settings();
    this.resources = resources;
    this.self = settings.self(identity.id());
    this.replica = replica;
    this.admission = admission;
    this.failure = failure;
    this.parts = parts;
    this.tasks = new BackgroundTasks(replica, kekOrder::permitsKeys, admission.capacity()::observe);
    this.reclaimer = new SpaceReclaimer(eraser, log());
    this.monitor = newMonitor(reporter);
    this.backups = new MemberBackups(settings, resources.kek(), replica, disk);
    this.spool =
        new BackupSpool(
            resources.directory().backups()::download, replica.applier(), settings::diskSpace);
    this.divergence = new DivergenceCheck(cluster());
  }

  private MemberMonitor newMonitor(StatusReporter reporter) {
    Readiness readiness =
        new Readiness(
            replica,
            resources.status()::certificateProblem,
            () -> reporter.problem(replica.status()),
            reporter::unconfirmed);
    return new MemberMonitor(
        replica,
        readiness,
        tasks::latestSurvey,
        address -> resources.peers().lastFailure(address).map(PeerFailure::reason),
        reclaimer::pause);
  }

  /// Returns the replica's tasks, and those that need a real disk or KEK.
  private List<Task> periodicTasks(
      MemberDisk disk, DataDirectoryEraser eraser, boolean isResumingJoin) {
    AtomicBoolean mustErase = new AtomicBoolean(isResumingJoin);
    List<Task> periodic = new ArrayList<>(tasks.list());
    periodic.add(new Task(TASK_INTERVAL, this::clearKekCache));
    periodic.add(new Task(DataDirectoryEraser.INTERVAL, () -> eraser.tick(log())));
    periodic.add(new Task(TASK_INTERVAL, () -> eraseOnceJoined(eraser, mustErase)));
    periodic.add(new Task(TASK_INTERVAL, reclaimer::tick));
    periodic.add(new Task(TASK_INTERVAL, disk::tick));
    periodic.add(
        new Task(BackupSpool.CHECK_INTERVAL, () -> spool.discardIfAbandoned(System.nanoTime())));
    if (resources.backups().isPresent()) {
      ScheduledBackups schedule = resources.backups().get();
      schedule.recheck();
      periodic.add(new Task(ScheduledBackups.TICK_INTERVAL, () -> schedule.tick(backups)));
    }
    return periodic;
  }

  /// An error fails the member, because the scheduler would silently stop repeating the task.
  private void runOrFail(Task task) {
    try {
      task.action().run();
    } catch (Error e) {
      failure().complete(Halts.faultOf(e));
    }
  }

  /// Rewrites the files of a member that has resumed an interrupted join, once it is ready. It had
  /// stored rows before it was a member, so a rekey may have missed them.
  private void eraseOnceJoined(DataDirectoryEraser eraser, AtomicBoolean mustErase) {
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

  public RaftMember self() {
    return self;
  }

  public Replica replica() {
    return replica;
  }

  public BackupSpool spool() {
    return spool;
  }

  public Admission admission() {
    return admission;
  }

  public MemberMonitor monitor() {
    return monitor;
  }

  /// Writes a backup to a new file, which appears once it is verified.
  public void backUp(Path file) {
    backups.publish(file);
  }

  /// Completes with the first reason why this member cannot continue. Any thread may complete it,
  /// so callbacks must not block.
  public CompletableFuture<Fault> failure() {
    return failure;
  }

  public RunningLog log() {
    return replica.consensus().log();
  }

  public MemberStatus status() {
    return cluster().self().get();
  }

  /// Blocks until another member has taken over as the leader, or none can.
  public void transferLeadership() {
    cluster().transferLeadership().join();
  }

  /// Returns a fault if this member's state has diverged from that of the others.
  public Optional<Fault> checkDivergence() {
    return divergence.compareAfter(replica.applier().applied().index()).join();
  }

  private ClusterView cluster() {
    return replica.consensus().cluster();
  }

  @Override
  public void close() {
    parts.close();
  }
}
