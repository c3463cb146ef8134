// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.member;

import io.pawl.core.internal.node.capacity.MemberDisk;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.MemberFiles;
import io.pawl.core.internal.node.keys.DataDirectoryEraser;
import io.pawl.core.internal.node.keys.KekOrderCheck;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.cluster.DivergenceCheck;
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
import io.pawl.ports.support.ResourceStack;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts a member: it opens the store, unwraps the keys, starts the Raft log, and returns the
/// [RunningMember]. A node does this when it starts or joins, and again after each repair.
public final class MemberStartup {
  /// The messages of a start are the member's.
  private static final Logger LOG = LoggerFactory.getLogger(RunningMember.class);

  private final NodeResources resources;
  private final NodeSettings settings;
  private final DataDirectory directory;
  private final MemberIdentity identity;
  private final MemberFiles files;
  private final CompletableFuture<Fault> failure = new CompletableFuture<>();
  private final Consumer<Fault> fail = failure::complete;

  /// What a stop or a failed start closes, in reverse order. Adding to it starts nothing.
  private final ResourceStack toClose;

  private MemberStartup(NodeResources resources, MemberIdentity identity, ResourceStack toClose) {
    this.resources = resources;
    this.settings = resources.settings();
    this.directory = resources.directory();
    this.identity = identity;
    this.files = directory.filesOf(identity);
    this.toClose = toClose;
  }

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
      RunningMember member =
          ResourceStack.ownedBy(
              toClose -> new MemberStartup(resources, identity, toClose).startParts(lifecycle));
      member.failure().thenAccept(counts::countIfNotAuthentic);
      return member;
    } catch (Fault fault) {
      counts.countIfNotAuthentic(fault);
      throw fault;
    }
  }

  /// The steps of a start, none of which waits for a peer.
  private RunningMember startParts(Supplier<Lifecycle> lifecycle) {
    // 1. Open the store. This deletes a quarantined store, if the log can rebuild it.
    requireLogExists();
    Stored stored = openStore();

    // 2. Unwrap the keys. If the KEK is being replaced, the two KEKs must not be swapped.
    KekOrderCheck kekOrder = new KekOrderCheck(resources.kek(), identity, stored.state(), fail);
    kekOrder.requireNotSwapped(resources.entropy(), directory, stored.mayBootstrap());
    Helpers helpers = createHelpers(stored, kekOrder, lifecycle);
    Replica.Prepared prepared = unwrapKeys(stored, helpers);

    // 3. Start the log, which holds its election and replays its entries in the background.
    RunningLog log = startRaftLog(prepared, stored.mayBootstrap(), helpers.admission());
    Replica replica = prepared.attach(log);
    helpers.disk().attach(log);
    helpers.admission().admitWritesUnlessSurveyIsNeeded(identity, log.members());

    // 4. Delete any store that an earlier choice of engine left, and start the background work.
    files.deleteOtherStores();
    Housekeeping housekeeping = new Housekeeping(resources, replica, helpers, fail);
    DivergenceCheck divergence = new DivergenceCheck(replica.consensus().cluster());
    housekeeping.start(identity, stored.isResumingJoin(), toClose);
    RaftMember self = settings.self(identity.id());
    return new RunningMember(
        self, replica, helpers.admission(), housekeeping, divergence, failure, toClose);
  }

  /// The open store, and what it showed before the log applied anything to it.
  private record Stored(
      LocalStore store, State state, boolean isResumingJoin, boolean mayBootstrap) {}

  /// Every member gets a log before the manifest names it, so a missing log means data loss.
  private void requireLogExists() {
    if (directory.logOf(identity).isErased()) {
      throw LogError.LOG_DAMAGED.fault("%s is missing or empty.", files.log());
    }
  }

  private Stored openStore() {
    LocalStore store =
        new StoreOpener(settings, directory, resources.kek(), resources.entropy())
            .open(identity, resources.scheduler()::nanos, fail);
    toClose.add(store);
    toClose.add(() -> syncBeforeRepair(store));
    State state = new State(store);
    boolean isResumingJoin = identity.isJoining() && ApplicationRows.count(state) > 0;
    return new Stored(store, state, isResumingJoin, identity.mayBootstrap(state));
  }

  /// Syncs the store if the log or the snapshot is damaged. Closing a store may drop its latest
  /// commits, because the next start normally replays them from the log.
  private void syncBeforeRepair(LocalStore store) {
    Fault cause = failure.getNow(null);
    if (cause != null && Damage.isDamage(cause) && cause.sentinel() != StoreError.STORE_CORRUPTED) {
      try {
        store.sync();
      } catch (Fault fault) {
        LOG.warn("Cannot sync the store before the repair. {}", fault.getMessage());
      }
    }
  }

  /// Creates what the replica and the log will call.
  private Helpers createHelpers(
      Stored stored, KekOrderCheck kekOrder, Supplier<Lifecycle> lifecycle) {
    LocalStore store = stored.store();
    MemberDisk disk = new MemberDisk(settings::diskSpace, store, files::storeDirectory, fail);
    DataDirectoryEraser eraser =
        new DataDirectoryEraser(settings, directory, resources.scheduler(), identity, store, fail);
    Admission admission = new Admission(settings, disk, stored.state());
    NodeStatus status = resources.status();
    Readiness readiness = new Readiness(status::shutdown, status::certificateProblem, lifecycle);
    StatusReporter reporter =
        new StatusReporter(status, identity, disk, admission.capacity(), readiness);
    return new Helpers(kekOrder, disk, eraser, admission, readiness, reporter);
  }

  /// Unwraps the data keys with the KEK. A new database generates its first keys instead.
  private Replica.Prepared unwrapKeys(Stored stored, Helpers helpers) {
    Replica.Settings replicaSettings =
        new Replica.Settings(
            identity.clusterId(),
            settings.self(identity.id()).name(),
            stored.mayBootstrap(),
            new Replica.Ports(
                resources.kek(), resources.peers(), resources.entropy(), resources.scheduler()),
            settings.diskSpace().reserve(),
            directory.version()::raiseTo,
            helpers.reporter()::status,
            helpers.eraser(),
            helpers.disk()::compactStore,
            /* onJobFailure= */ _ -> {},
            resources.status().keyCounts());
    Replica.Prepared prepared = Replica.unwrapKeys(replicaSettings, stored.store());
    toClose.add(prepared);
    return prepared;
  }

  /// Starts the Raft log, which from now on applies its entries to the store.
  private RunningLog startRaftLog(
      Replica.Prepared replica, boolean mayBootstrap, Admission admission) {
    NodeStatus status = resources.status();
    RaftMember self = settings.self(identity.id());
    StoreApplier applier = replica.applier();
    LogSettings.Builder log =
        LogSettings.builder(self, directory.logOf(identity))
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
}
