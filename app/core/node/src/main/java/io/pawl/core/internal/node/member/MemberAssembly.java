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
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.replica.BackgroundTasks;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemScheduler;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.system.Entropy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a node's composition root that runs more than once. It builds the member that is
/// stored in the data directory, when the node starts or joins, and again after each repair.
public final class MemberAssembly {
  private static final Logger LOG = LoggerFactory.getLogger(MemberAssembly.class);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final CachingKek kek;
  private final Entropy entropy;
  private final Optional<MemberCredentials> credentials;
  private final PeerClient peers;
  private final ThreadOwner threads;
  private final SystemScheduler scheduler;
  private final Optional<ScheduledBackups> schedule;
  private final NodeStatus status;
  private final Executor scrubThread;

  public MemberAssembly(
      NodeSettings settings,
      DataDirectory directory,
      CachingKek kek,
      Entropy entropy,
      Optional<MemberCredentials> credentials,
      PeerClient peers,
      ThreadOwner threads,
      SystemScheduler scheduler,
      Optional<ScheduledBackups> schedule,
      NodeStatus status) {
    this.settings = settings;
    this.directory = directory;
    this.kek = kek;
    this.entropy = entropy;
    this.credentials = credentials;
    this.peers = peers;
    this.threads = threads;
    this.scheduler = scheduler;
    this.schedule = schedule;
    this.status = status;
    this.scrubThread = threads.pool(ThreadRole.SCRUB, 1);
  }

  /// Starts a member, which later stops in the reverse order.
  ///
  /// @param lifecycle returns the node's current lifecycle, which knows whether the cluster has
  ///   confirmed the member
  /// @throws Fault if the member cannot start. Everything that was opened is closed
  public RunningMember start(MemberIdentity identity, Supplier<Lifecycle> lifecycle) {
    return ResourceStack.ownedBy(resources -> start(identity, lifecycle, resources));
  }

  private RunningMember start(
      MemberIdentity identity, Supplier<Lifecycle> lifecycle, ResourceStack resources) {
    CompletableFuture<Fault> failure = new CompletableFuture<>();
    Consumer<Fault> fail = failure::complete;

    // 1. The store, and a check that the KEKs fit its keys.
    StoreOpener opener = new StoreOpener(settings, directory, kek, entropy);
    LocalStore store = resources.add(opener.open(identity, scheduler::nanos, fail));
    resources.add(() -> syncBeforeRepair(store, failure));
    State stored = new State(store);
    boolean resumesJoin = identity.isJoining() && ApplicationRows.count(stored) > 0;
    KekOrderCheck kekOrder = new KekOrderCheck(kek, identity, stored, fail);
    kekOrder.beforeStart(entropy, directory);

    // 2. The replica: its keys, its applier, and then the Raft log, which needs both. The replica
    // calls back to start the log, so that the simulation can give it another.
    DataDirectoryEraser erasure =
        new DataDirectoryEraser(settings, directory, scheduler, identity, store, fail);
    MemberDisk disk =
        new MemberDisk(
            settings::diskSpace, store, directory.filesOf(identity)::storeDirectory, fail);
    Admission admission = new Admission(settings, disk);
    StatusReporter reporter =
        new StatusReporter(status, identity, disk, admission.capacity(), lifecycle);
    Replica replica =
        resources.add(
            Replica.start(
                replicaSettings(identity, stored, reporter, erasure, disk),
                store,
                (applier, cipher, whyCannotLead) ->
                    startLog(identity, applier, cipher, whyCannotLead, admission, fail)));
    RunningLog log = replica.consensus().log();
    disk.attach(log);
    if (!identity.accepted() || log.members().size() <= 1) {
      admission.skipSurvey();
    }
    directory.filesOf(identity).deleteOtherStores();

    // 3. What observes the member, and what serves its backups.
    BackgroundTasks tasks =
        new BackgroundTasks(replica, kekOrder::permitsKeys, admission.capacity()::observe);
    SpaceReclaimer reclaimer = new SpaceReclaimer(erasure, log);
    Readiness readiness =
        new Readiness(
            replica,
            status::certificateProblem,
            () -> reporter.problem(replica.status()),
            reporter::unconfirmed);
    MemberMonitor monitor =
        new MemberMonitor(
            replica, readiness, tasks::latestSurvey, this::whyUnreachable, reclaimer::pause);
    MemberBackups backups = new MemberBackups(settings, kek, replica, disk);
    BackupSpool spool =
        new BackupSpool(directory.backups()::download, replica.applier(), settings::diskSpace);

    // 4. The periodic work.
    List<Task> periodic = new ArrayList<>(tasks.list());
    periodic.addAll(
        new Housekeeping(kek, replica, monitor, resumesJoin).list(erasure, reclaimer, disk));
    periodic.add(
        new Task(BackupSpool.CHECK_INTERVAL, () -> spool.discardIfAbandoned(System.nanoTime())));
    if (schedule.isPresent()) {
      schedule.get().recheck();
      periodic.add(new Task(ScheduledBackups.TICK_INTERVAL, () -> schedule.get().tick(backups)));
    }
    for (Task task : periodic) {
      resources.add(scheduler.repeat(() -> runOrFail(task, fail), task.interval()));
    }
    resources
        .add(new Scrubber(identity.id(), store, log, fail))
        .start(threads, scrubThread, settings.limits().scrubInterval());

    RaftMember self = settings.self(identity.id());
    return new RunningMember(self, replica, spool, admission, monitor, backups, failure, resources);
  }

  private Replica.Settings replicaSettings(
      MemberIdentity identity,
      State stored,
      StatusReporter reporter,
      DataDirectoryEraser erasure,
      MemberDisk disk) {
    return new Replica.Settings(
        identity.clusterId(),
        settings.self(identity.id()).name(),
        identity.mayBootstrap(stored),
        new Replica.Ports(kek, peers, entropy, scheduler),
        settings.diskSpace().reserve(),
        directory.version()::raiseTo,
        reporter::status,
        erasure,
        disk::compactStore,
        /* onJobFailure= */ _ -> {});
  }

  private RunningLog startLog(
      MemberIdentity identity,
      StoreApplier applier,
      LogCipher cipher,
      Supplier<Optional<String>> whyCannotLead,
      Admission admission,
      Consumer<Fault> fail) {
    RaftMember self = settings.self(identity.id());
    LogSettings.Builder log =
        LogSettings.builder(self, directory.logOf(identity))
            .initialMembers(identity.mayBootstrap(applier.state()) ? List.of(self) : List.of())
            .snapshotEvery(settings.limits().snapshotEvery())
            .clusterVersion(applier::clusterVersion)
            .notReadyReason(
                () -> status.shutdown().map(ReadinessProblem::message).or(whyCannotLead))
            .admission(proposal -> admission.admit(proposal, applier.state()));
    settings.raftBind().ifPresent(log::bind);
    credentials.ifPresent(it -> log.tls(it.members().context(), settings.wallClock()));
    return settings.logEngine().start(log.build(), applier, applier, cipher, fail);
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

  private Optional<String> whyUnreachable(String address) {
    return peers.lastFailure(address).map(PeerFailure::reason);
  }

  /// An error fails the member, because the scheduler would silently stop repeating the task.
  private static void runOrFail(Task task, Consumer<Fault> fail) {
    try {
      task.action().run();
    } catch (Error e) {
      fail.accept(Halts.faultOf(e));
    }
  }
}
