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
  /// Uses the logger of [RunningMember], so that the messages about a member have one source.
  private static final Logger LOG = LoggerFactory.getLogger(RunningMember.class);

  private final NodeResources resources;
  private final NodeSettings settings;
  private final DataDirectory directory;
  private final MemberIdentity identity;
  private final MemberFiles files;

  /// Becomes [RunningMember#failure]. Every part reports a fatal fault through [#failMember].
  private final CompletableFuture<Fault> failure = new CompletableFuture<>();

  private final Consumer<Fault> failMember = failure::complete;

  /// What a stop or a failed start closes, in reverse order.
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
    // The node's metrics count the faults that report data that is not authentic.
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
    OpenedStore opened = openStore();

    // 2. Unwrap the keys. If the KEK is being replaced, the two KEKs must not be swapped.
    KekOrderCheck kekOrder =
        new KekOrderCheck(resources.kek(), identity, opened.state(), failMember);
    kekOrder.requireNotSwapped(resources.entropy(), directory, opened.mayBootstrap());
    Collaborators collaborators = createCollaborators(opened, kekOrder, lifecycle);
    Replica.Prepared prepared = unwrapKeys(opened, collaborators);

    // 3. Start the log. It authenticates and repairs its files now, which takes longest. It then
    // holds its election and replays its entries in the background.
    RunningLog log = startRaftLog(prepared, opened.mayBootstrap(), collaborators.admission());
    Replica replica = prepared.attach(log);
    collaborators.disk().attach(log);
    collaborators.admission().admitWritesUnlessSurveyIsNeeded(identity, log.members());

    // 4. Delete any store that an earlier choice of engine left, and start the background work.
    files.deleteOtherStores();
    Housekeeping housekeeping = new Housekeeping(resources, replica, collaborators, failMember);
    DivergenceCheck divergence = new DivergenceCheck(replica.consensus().cluster());
    housekeeping.start(identity, opened.isResumingJoin(), toClose);
    RaftMember self = settings.self(identity.id());
    return new RunningMember(
        self, replica, collaborators.admission(), housekeeping, divergence, failure, toClose);
  }

  /// The open store, and what it showed before the log applied anything to it.
  ///
  /// @param isResumingJoin whether it has rows from an earlier, interrupted attempt to join
  private record OpenedStore(
      LocalStore store, State state, boolean isResumingJoin, boolean mayBootstrap) {}

  /// Every member gets a log before the manifest names it, so a missing log means data loss.
  private void requireLogExists() {
    if (directory.logOf(identity).isErased()) {
      throw LogError.LOG_DAMAGED.fault("%s is missing or empty.", files.log());
    }
  }

  private OpenedStore openStore() {
    LocalStore store =
        new StoreOpener(settings, directory, resources.kek(), resources.entropy())
            .open(identity, resources.scheduler()::nanos, failMember);
    toClose.add(store);
    toClose.add(() -> syncBeforeRepair(store));
    State state = new State(store);
    boolean isResumingJoin = identity.isJoining() && ApplicationRows.count(state) > 0;
    return new OpenedStore(store, state, isResumingJoin, identity.mayBootstrap(state));
  }

  /// Syncs the store before it is closed, if the log or the snapshot is damaged. Closing may drop
  /// the latest commits, which is harmless only if the next start can replay them from the log.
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

  private Collaborators createCollaborators(
      OpenedStore opened, KekOrderCheck kekOrder, Supplier<Lifecycle> lifecycle) {
    LocalStore store = opened.store();
    MemberDisk disk = new MemberDisk(settings::diskSpace, store, files::storeDirectory, failMember);
    DataDirectoryEraser eraser =
        new DataDirectoryEraser(
            settings, directory, resources.scheduler(), identity, store, failMember);
    Admission admission = new Admission(settings, disk, opened.state());
    NodeStatus status = resources.status();
    Readiness readiness = new Readiness(status::shutdown, status::certificateProblem, lifecycle);
    StatusReporter reporter =
        new StatusReporter(status, identity, disk, admission.capacity(), readiness);
    return new Collaborators(kekOrder, disk, eraser, admission, readiness, reporter);
  }

  /// Unwraps the data keys with the KEK. A new database generates its first keys instead.
  private Replica.Prepared unwrapKeys(OpenedStore opened, Collaborators collaborators) {
    Replica.Settings replicaSettings =
        new Replica.Settings(
            identity.clusterId(),
            settings.self(identity.id()).name(),
            opened.mayBootstrap(),
            new Replica.Ports(
                resources.kek(), resources.peers(), resources.entropy(), resources.scheduler()),
            settings.diskSpace().reserve(),
            directory.version()::raiseTo,
            collaborators.reporter()::status,
            collaborators.eraser(),
            collaborators.disk()::compactStore,
            /* onJobFailure= */ _ -> {},
            resources.status().keyCounts());
    Replica.Prepared prepared = Replica.unwrapKeys(replicaSettings, opened.store());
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
        .start(log.build(), applier, /* snapshots= */ applier, replica.cipher(), failMember);
  }
}
