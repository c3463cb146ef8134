// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import io.pawl.app.backup.ScheduledBackups;
import io.pawl.app.console.ConsoleFiles;
import io.pawl.app.infra.BackupSpool;
import io.pawl.app.node.lifecycle.Lifecycle;
import io.pawl.app.node.lifecycle.MemberIdentity;
import io.pawl.app.repair.Scrubber;
import io.pawl.app.replica.Replica;
import io.pawl.app.replica.jobs.Task;
import io.pawl.app.replica.snapshot.SnapshotFile;
import io.pawl.app.replica.store.CachedStore;
import io.pawl.app.replica.store.EncryptedStore;
import io.pawl.app.replica.store.MonitoredStore;
import io.pawl.app.server.Server;
import io.pawl.app.server.http.Router;
import io.pawl.app.server.ports.Metrics;
import io.pawl.app.server.service.cluster.CapacityCheck;
import io.pawl.app.server.service.cluster.InitService;
import io.pawl.app.server.service.cluster.PeriodicSurvey;
import io.pawl.app.server.service.cluster.StatusService;
import io.pawl.app.server.state.restore.RestoreTable;
import io.pawl.app.server.state.succession.SuccessionSlice;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.RowCount;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A member of a cluster in this process: a {@link Replica} and its {@link Server}, on the real
 * adapters.
 */
final class RunningMember implements AutoCloseable {
  private static final Duration DISK_CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration SPOOL_CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration KEK_CACHE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration ADDRESS_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final MemberIdentity identity;
  private final NodeResources node;
  private final Supplier<Lifecycle> lifecycle;
  private final ResourceStack closeables;
  private final Member self;
  private final CompletableFuture<Fault> failure = new CompletableFuture<>();
  private final EncryptedStore store;
  private final MonitoredStore monitored;
  private final CapacityCheck capacity;
  private final Replica replica;
  private final RunningLog log;
  private final Server server;
  private final Router router;
  private volatile Optional<ClusterId> originalCluster = Optional.empty();

  /**
   * Starts the member stored in the data directory. If that fails, everything opened so far is
   * closed.
   *
   * @param lifecycle the node's current lifecycle, which knows whether the cluster has confirmed it
   * @throws Fault if the member cannot start
   */
  static RunningMember open(
      MemberIdentity identity,
      NodeResources node,
      InitService init,
      Supplier<Lifecycle> lifecycle) {
    ResourceStack closeables = new ResourceStack();
    try {
      return new RunningMember(identity, node, init, lifecycle, closeables);
    } catch (RuntimeException | Error e) {
      closeables.closeAfter(e);
      throw e;
    }
  }

  private RunningMember(
      MemberIdentity identity,
      NodeResources node,
      InitService init,
      Supplier<Lifecycle> lifecycle,
      ResourceStack closeables) {
    this.identity = identity;
    this.node = node;
    this.lifecycle = lifecycle;
    this.closeables = closeables;
    self = node.settings().self(identity.id());
    Replica.Settings settings = replicaSettings();
    store = new MemberStore(node, identity).open();
    capacity =
        new CapacityCheck(
            self.node(),
            Suppliers.memoizeWithExpiration(node::diskSpace, DISK_CHECK_INTERVAL),
            this::rows);
    monitored = new MonitoredStore(store, failure::complete, node.scheduler()::nanos);
    replica = closeables.add(Replica.open(settings, new CachedStore(monitored), this::startLog));
    log = replica.log();
    node.directory().filesOf(identity).deleteOtherStores(node.engine());

    Server.Platform platform =
        new Server.Platform(self, capacity, node::certificateProblem, openSpool(), init);

    server =
        closeables.add(new Server(node.build().features(), replica, node.environment(), platform));
    router = createRouter();
    closeables.add(node.scheduler().repeat(replica::maintainKeys, Replica.KEY_CHECK_INTERVAL));
    closeables.add(node.scheduler().repeat(this::clearKekCache, KEK_CACHE_INTERVAL));
    for (Task task : Iterables.concat(replica.jobs(), server.monitors(), server.jobs())) {
      closeables.add(node.scheduler().repeat(task.action(), task.interval()));
    }
    node.backups().ifPresent(this::schedule);
    closeables
        .add(new Scrubber(store, log, node.metrics()::recordScrub, failure::complete))
        .start(node.settings().limits().scrubInterval());
  }

  /**
   * Zeroes the KEK's copies of the keys, so that none outlives its key's retirement. They are kept
   * while this member lacks a key or is behind, because it may have to start over.
   */
  private void clearKekCache() {
    if (!node.kek().isEmpty()) {
      var unused =
          log.readBarrier()
              .thenAccept(
                  isCurrent -> {
                    if (isCurrent && replica.keys().problem().isEmpty()) {
                      node.kek().clear();
                    }
                  });
    }
  }

  private void schedule(ScheduledBackups backups) {
    backups.recheck();
    closeables.add(
        node.scheduler()
            .repeat(() -> backups.tick(new BackupSource()), ScheduledBackups.TICK_INTERVAL));
  }

  private Replica.Settings replicaSettings() {
    // Check the flag against the cluster id, because the manifest is not authenticated.
    boolean isFirstMember =
        identity.bootstrapper()
            && identity.clusterId().isInitializedBy(node.settings().name().value());
    return new Replica.Settings(
        node.catalog(),
        identity.clusterId(),
        self.name(),
        isFirstMember,
        new Replica.Ports(
            node.kek(),
            node.peers(),
            node.environment().entropy(),
            node.scheduler(),
            node.environment().clock()),
        node.diskSpace().floor(),
        node.directory().version()::raiseTo,
        this::status,
        () -> node.metrics().recordDecryptionFailure(Metrics.CiphertextSource.STORE));
  }

  private RunningLog startLog(Replica.LogContext context) {
    LogEngine.Settings settings =
        new LogEngine.Settings(
            self,
            node.settings().listen().bind(),
            context.bootstraps(),
            node.directory().logOf(identity),
            node.settings().limits().snapshotEvery(),
            () -> node.shutdownNotice().get().or(context.notReadyReason()),
            node.memberCredentials() == null ? null : node.memberCredentials().members().context(),
            proposal -> capacity.admit(proposal, context.stored()),
            node.environment().clock()::instant);
    return node.build()
        .log()
        .start(settings, context.applier(), context.cipher(), failure::complete);
  }

  /** Returns the routes that this member serves. */
  Router router() {
    return router;
  }

  private Router createRouter() {
    Supplier<String> addresses =
        Suppliers.memoizeWithExpiration(this::addresses, ADDRESS_CHECK_INTERVAL);
    return new Router(
        server.pipeline(),
        List.of(ConsoleFiles.routes(), server.vaultRoutes(), server.nativeRoutes()),
        node.settings().originCheck(),
        response -> {
          long revision = replica.applier().revision();
          response.with("Pawl-Revision", revision);
          // Omit the header while the state is empty, because the original cluster id is unknown.
          if (revision > 0) {
            response.with(Router.CLUSTER_HEADER, addresses.get());
          }
        });
  }

  private BackupSpool openSpool() {
    BackupSpool spool =
        new BackupSpool(node.directory().backup(), replica.applier(), node::diskSpace);
    closeables.add(
        node.scheduler()
            .repeat(() -> spool.discardIfAbandoned(System.nanoTime()), SPOOL_CHECK_INTERVAL));
    return spool;
  }

  /**
   * Returns the id that the cluster had before any restore by Pawl 1.1. Clients reject responses
   * from another cluster, so the id that they see must never change.
   */
  private ClusterId originalCluster() {
    try {
      originalCluster = SuccessionSlice.originalCluster(replica.state());
    } catch (Fault unreadable) {
      // Use the last known id while a snapshot is being installed, or after the store has closed.
    }
    return originalCluster.orElse(identity.clusterId());
  }

  private String addresses() {
    return originalCluster()
        + log.members().stream().map(node.peers()::url).collect(joining(",", " ", ""));
  }

  MemberStatus status() {
    ReplicatedLog.Status progress = log.status();
    Optional<String> leader = log.leader().map(Member::node);
    Optional<String> removal =
        lifecycle.get().unconfirmedRemoval().filter(any -> leader.isEmpty()).map(Fault::getMessage);
    Optional<String> joining =
        progress.role() == MemberRole.JOINING
            ? Optional.of("Not a member yet. " + lifecycle.get().joinProgress())
            : Optional.empty();
    return node.status(
        identity,
        progress,
        leader,
        replica.applier().revision(),
        Optional.of(rows()),
        capacity.writesRefused(),
        replica.applier().clusterVersion(),
        replica
            .keys()
            .problem()
            .map(Fault::getMessage)
            .or(log::problem)
            .or(monitored::problem)
            .or(() -> removal)
            .or(() -> joining));
  }

  private RowCount rows() {
    long limit = Math.min(store.rowLimit(), node.settings().limits().maxRows());
    return RowCount.of(store.dataRows(), limit, store.overheadRows());
  }

  /** Observes this member. Blocks for as long as a readiness probe does. */
  NodeObserver.Observation observe() {
    List<String> problems = server.require(StatusService.class).problems().join();
    return new NodeObserver.Observation(
        problems,
        Optional.of(
            new ClusterObservation(
                status(),
                log.members(),
                server.require(PeriodicSurvey.class).latest(),
                KeyTable.ring(replica.storedState()))));
  }

  /** Completes with the first reason why this member cannot continue. Callbacks must not block. */
  CompletableFuture<Fault> failure() {
    return failure;
  }

  Member self() {
    return self;
  }

  RunningLog log() {
    return log;
  }

  /** The stored state, which may lack rows while a snapshot is being installed. */
  State state() {
    return replica.storedState();
  }

  /** Blocks until another member has taken over as the leader, or none can. */
  void transferLeadership() {
    var unused = replica.cluster().transferLeadership().join();
  }

  /** Returns a fault if this member's state has diverged from that of the others. */
  Optional<Fault> checkDivergence() {
    return replica.cluster().compareDigests(replica.applier().applied().index()).join();
  }

  @Override
  public void close() {
    closeables.close();
  }

  private final class BackupSource implements ScheduledBackups.Source {
    @Override
    public Optional<ClusterId> catchUp() {
      boolean isServing =
          log.readBarrier().join()
              && KeyTable.ring(state()).isPresent()
              && RestoreTable.outage(state()).isEmpty();
      return isServing ? Optional.of(originalCluster()) : Optional.empty();
    }

    @Override
    public long marginBytes() {
      return node.diskSpace().margin();
    }

    @Override
    public void write(Path file) {
      replica.applier().writeBackup(file, marginBytes());
    }

    @Override
    public void verify(Path file) {
      if (!SnapshotFile.verify(file, node.kek()::unwrap).cluster().equals(identity.clusterId())) {
        throw LogError.SNAPSHOT_FOREIGN.fault("%s is not of the current cluster.", file);
      }
    }
  }
}
