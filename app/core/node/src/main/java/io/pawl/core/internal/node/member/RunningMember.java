// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.directory.DataDirectory;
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
import io.pawl.ports.log.LogCipher;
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
/// one when it starts or joins, and again after each repair. Its parts stop in the reverse order.
public final class RunningMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningMember.class);
  private static final Duration TASK_INTERVAL = Duration.ofSeconds(1);

  private final NodeResources node;
  private final ReplicaHost host;
  private final Replica replica;
  private final BackgroundTasks tasks;
  private final SpaceReclaimer reclaimer;
  private final MemberMonitor monitor;
  private final MemberBackups backups;
  private final BackupSpool spool;
  private final DivergenceCheck divergence;
  private final ResourceStack parts;

  /// Starts the member that is stored in the data directory. Its log is running when this method
  /// returns, but may not have a leader yet. [Admission] lists what a first write then waits for.
  ///
  /// @param lifecycle returns the node's current lifecycle, which knows whether the cluster has
  ///   confirmed the member
  /// @throws Fault if the member cannot start. Everything that was opened is closed
  public static RunningMember start(
      NodeResources node, MemberIdentity identity, Supplier<Lifecycle> lifecycle) {
    KeyCounts counts = node.status().keyCounts();
    try {
      RunningMember member = startParts(node, identity, lifecycle);
      member.failure().thenAccept(counts::countIfNotAuthentic);
      return member;
    } catch (Fault fault) {
      counts.countIfNotAuthentic(fault);
      throw fault;
    }
  }

  private static RunningMember startParts(
      NodeResources node, MemberIdentity identity, Supplier<Lifecycle> lifecycle) {
    CompletableFuture<Fault> failure = new CompletableFuture<>();
    return ResourceStack.ownedBy(parts -> {
      requireLog(node.directory(), identity);
      LocalStore store = openStore(node, identity, failure, parts);
      ReplicaHost host = new ReplicaHost(node, identity, store, lifecycle, failure);
      host.kekOrder.beforeStart(node.entropy(), node.directory());
      Replica replica = host.startReplica(parts);
      node.directory().filesOf(identity).deleteOtherStores();

      RunningMember member = new RunningMember(node, host, replica, parts);
      member.startPeriodicTasks();
      member.startScrubber();
      return member;
    });
  }

  /// Every member gets a log before it is recorded, so a missing log always means data loss.
  private static void requireLog(DataDirectory directory, MemberIdentity identity) {
    if (directory.logOf(identity).isErased()) {
      throw LogError.LOG_DAMAGED.fault(
          "%s is missing or empty.", directory.filesOf(identity).log());
    }
  }

  private static LocalStore openStore(
      NodeResources node,
      MemberIdentity identity,
      CompletableFuture<Fault> failure,
      ResourceStack parts) {
    StoreOpener opener =
        new StoreOpener(node.settings(), node.directory(), node.kek(), node.entropy());
    LocalStore store = parts.add(opener.open(identity, node.scheduler()::nanos, failure::complete));
    parts.add(() -> syncBeforeRepair(store, failure));
    return store;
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

  /// Connects a replica to this node. It has the parts that the replica and its log call, and that
  /// must therefore exist before them.
  private static final class ReplicaHost {
    private final NodeResources node;
    private final NodeSettings settings;
    private final MemberIdentity identity;
    private final RaftMember self;
    private final LocalStore store;
    private final State stored;
    private final CompletableFuture<Fault> failure;
    private final AtomicBoolean isResumingJoin;
    private final KekOrderCheck kekOrder;
    private final MemberDisk disk;
    private final DataDirectoryEraser eraser;
    private final Admission admission;
    private final StatusReporter reporter;

    ReplicaHost(
        NodeResources node,
        MemberIdentity identity,
        LocalStore store,
        Supplier<Lifecycle> lifecycle,
        CompletableFuture<Fault> failure) {
      DataDirectory directory = node.directory();
      Consumer<Fault> fail = failure::complete;
      this.node = node;
      this.settings = node.settings();
      this.identity = identity;
      this.self = settings.self(identity.id());
      this.store = store;
      this.stored = new State(store);
      this.failure = failure;
      this.isResumingJoin =
          new AtomicBoolean(identity.isJoining() && ApplicationRows.count(stored) > 0);
      this.kekOrder = new KekOrderCheck(node.kek(), identity, stored, fail);
      this.disk =
          new MemberDisk(
              settings::diskSpace, store, directory.filesOf(identity)::storeDirectory, fail);
      this.eraser =
          new DataDirectoryEraser(settings, directory, node.scheduler(), identity, store, fail);
      this.admission = new Admission(settings, disk);
      this.reporter =
          new StatusReporter(node.status(), identity, disk, admission.capacity(), lifecycle);
    }

    Replica startReplica(ResourceStack parts) {
      Replica replica = parts.add(Replica.start(replicaSettings(), store, this::startLog));
      RunningLog log = replica.consensus().log();
      disk.attach(log);
      admission.skipSurveyIfNeedless(identity, log.members());
      return replica;
    }

    private Replica.Settings replicaSettings() {
      return new Replica.Settings(
          identity.clusterId(),
          self.name(),
          identity.mayBootstrap(stored),
          new Replica.Ports(node.kek(), node.peers(), node.entropy(), node.scheduler()),
          settings.diskSpace().reserve(),
          node.directory().version()::raiseTo,
          reporter::status,
          eraser,
          disk::compactStore,
          /* onJobFailure= */ _ -> {},
          node.status().keyCounts());
    }

    /// Starts Raft. The replica calls this once it has unwrapped its keys.
    private RunningLog startLog(
        StoreApplier applier, LogCipher cipher, Supplier<Optional<String>> notReadyReason) {
      LogSettings.Builder log =
          LogSettings.builder(self, node.directory().logOf(identity))
              .initialMembers(identity.mayBootstrap(stored) ? List.of(self) : List.of())
              .snapshotEvery(settings.limits().snapshotEvery())
              .clusterVersion(applier::clusterVersion)
              .notReadyReason(
                  () -> node.status().shutdown().map(ReadinessProblem::message).or(notReadyReason))
              .onUnusableSnapshot(node.status().keyCounts()::countIfNotAuthentic)
              .admission(proposal -> admission.admit(proposal, stored));
      settings.raftBind().ifPresent(log::bind);
      node.credentials().ifPresent(it -> log.tls(it.members().context(), settings.wallClock()));
      return settings
          .logEngine()
          .start(log.build(), applier, /* snapshots= */ applier, cipher, failure::complete);
    }
  }

  private RunningMember(
      NodeResources node, ReplicaHost host, Replica replica, ResourceStack parts) {
    this.node = node;
    this.host = host;
    this.replica = replica;
    this.parts = parts;
    this.tasks =
        new BackgroundTasks(
            replica, host.kekOrder::permitsKeys, host.admission.capacity()::observe);
    this.reclaimer = new SpaceReclaimer(host.eraser, log());
    this.monitor = newMonitor();
    this.backups = new MemberBackups(node.settings(), node.kek(), replica, host.disk);
    this.spool =
        new BackupSpool(
            node.directory().backups()::download, replica.applier(), node.settings()::diskSpace);
    this.divergence = new DivergenceCheck(cluster());
  }

  private MemberMonitor newMonitor() {
    Readiness readiness =
        new Readiness(
            replica,
            node.status()::certificateProblem,
            () -> host.reporter.problem(replica.status()),
            host.reporter::unconfirmed);
    return new MemberMonitor(
        replica,
        readiness,
        tasks::latestSurvey,
        address -> node.peers().lastFailure(address).map(PeerFailure::reason),
        reclaimer::pause);
  }

  /// Repeats the replica's tasks on the background threads, and those that need a real disk or KEK.
  private void startPeriodicTasks() {
    List<Task> periodic = new ArrayList<>(tasks.list());
    periodic.add(new Task(TASK_INTERVAL, this::clearKekCache));
    periodic.add(new Task(DataDirectoryEraser.INTERVAL, () -> host.eraser.tick(log())));
    periodic.add(new Task(TASK_INTERVAL, this::eraseOnceJoined));
    periodic.add(new Task(TASK_INTERVAL, reclaimer::tick));
    periodic.add(new Task(TASK_INTERVAL, host.disk::tick));
    periodic.add(
        new Task(BackupSpool.CHECK_INTERVAL, () -> spool.discardIfAbandoned(System.nanoTime())));
    if (node.backups().isPresent()) {
      ScheduledBackups schedule = node.backups().get();
      schedule.recheck();
      periodic.add(new Task(ScheduledBackups.TICK_INTERVAL, () -> schedule.tick(backups)));
    }
    for (Task task : periodic) {
      parts.add(node.scheduler().repeat(() -> runOrFail(task), task.interval()));
    }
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
  private void eraseOnceJoined() {
    if (monitor.latest().problems().isEmpty() && host.isResumingJoin.getAndSet(false)) {
      host.eraser.rewriteSoon(log());
    }
  }

  /// Zeroes the keys in the [CachingKek], so that a retired key does not stay in memory. The cache
  /// is kept while this member lacks a key or is catching up, because the member may have to start
  /// over and unwrap the keys again.
  private void clearKekCache() {
    CachingKek kek = node.kek();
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

  private void startScrubber() {
    Scrubber scrubber =
        parts.add(new Scrubber(self().id(), replica.store(), log(), failure()::complete));
    scrubber.start(node.threads(), node.scrubThread(), node.settings().limits().scrubInterval());
  }

  public RaftMember self() {
    return host.self;
  }

  public Replica replica() {
    return replica;
  }

  public BackupSpool spool() {
    return spool;
  }

  public Admission admission() {
    return host.admission;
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
    return host.failure;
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
