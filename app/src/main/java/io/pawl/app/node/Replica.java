// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Suppliers;
import com.google.common.base.Ticker;
import io.pawl.adapters.ratis.RatisLog;
import io.pawl.adapters.ratis.RatisSettings;
import io.pawl.app.http.Router;
import io.pawl.app.http.ui.ConsoleFiles;
import io.pawl.app.http.v1.NativeApi;
import io.pawl.app.http.vault.VaultApi;
import io.pawl.app.infra.BackupSpool;
import io.pawl.app.infra.HttpTokenReviewer;
import io.pawl.app.infra.LocalPod;
import io.pawl.app.infra.NimbusJwtVerifier;
import io.pawl.app.infra.ProviderClient;
import io.pawl.app.pipeline.Environment;
import io.pawl.app.pipeline.Pipeline;
import io.pawl.app.pipeline.TrustedClock;
import io.pawl.app.replica.CachedStore;
import io.pawl.app.replica.MonitoredStore;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.service.Services;
import io.pawl.app.service.auth.AccessService;
import io.pawl.app.service.auth.AppRoleService;
import io.pawl.app.service.auth.JwtLogin;
import io.pawl.app.service.auth.KubernetesLogin;
import io.pawl.app.service.auth.LoginService;
import io.pawl.app.service.auth.PolicyService;
import io.pawl.app.service.auth.RoleService;
import io.pawl.app.service.auth.TokenService;
import io.pawl.app.service.background.Job;
import io.pawl.app.service.background.LeaderLoop;
import io.pawl.app.service.background.Reencryption;
import io.pawl.app.service.background.RingRotation;
import io.pawl.app.service.background.Sweeper;
import io.pawl.app.service.background.TransitRotation;
import io.pawl.app.service.cluster.BackupService;
import io.pawl.app.service.cluster.ClockMonitor;
import io.pawl.app.service.cluster.ClusterView;
import io.pawl.app.service.cluster.CompactionService;
import io.pawl.app.service.cluster.DiskReserve;
import io.pawl.app.service.cluster.InitService;
import io.pawl.app.service.cluster.MembershipService;
import io.pawl.app.service.cluster.PeriodicSurvey;
import io.pawl.app.service.cluster.SingleFlight;
import io.pawl.app.service.cluster.StatusService;
import io.pawl.app.service.cluster.UpgradeService;
import io.pawl.app.service.keys.KeyService;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.keys.RaftCipher;
import io.pawl.app.service.keys.RetirementService;
import io.pawl.app.service.keys.WriterService;
import io.pawl.app.service.keys.WriterSessions;
import io.pawl.app.service.mounts.MountService;
import io.pawl.app.service.transit.TransitCipher;
import io.pawl.app.service.transit.TransitKeyService;
import io.pawl.app.service.transit.TransitService;
import io.pawl.app.service.values.ChangeHub;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.app.service.values.ValueReads;
import io.pawl.app.service.values.ValueWrites;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.DiskSpace;
import io.pawl.ports.Member;
import io.pawl.ports.MemberRole;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.support.ResourceStack;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Wires up what a node runs as a member of a cluster: the store, the log, the keys, the API. */
final class Replica implements AutoCloseable {

  private static final int LOGIN_THREADS = 2;
  private static final Duration KEY_CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration DISK_CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration JOB_INTERVAL = Duration.ofSeconds(1);
  private static final Duration TRANSIT_ROTATION_INTERVAL = Duration.ofMinutes(1);
  private static final Duration SPOOL_CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration ADDRESS_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final MemberIdentity identity;
  private final NodeResources node;
  private final Supplier<String> joinProgress;
  private final ResourceStack closeables;
  private final Member self;
  private final CompletableFuture<Fault> failure = new CompletableFuture<>();
  private final MonitoredStore monitored;
  private final WriterRegistryStore store;
  private final Keys keys;
  private final Supplier<DiskSpace> diskSpace;
  private final DiskReserve disk;
  private final StoreApplier applier;
  private final RaftCipher raftCipher;
  private final ReplicatedLog log;

  private final ValueCipher cipher;
  private final TransitCipher transit;
  private final ClusterView cluster;
  private final StatusService statusService;
  private final PeriodicSurvey survey;

  /**
   * Starts the member stored in the data directory. If that fails, everything opened so far is
   * closed.
   *
   * @param joinProgress why this node is not a member yet
   * @throws Fault if the member cannot start
   */
  static Replica open(MemberIdentity identity, NodeResources node, Supplier<String> joinProgress) {
    ResourceStack closeables = new ResourceStack();
    try {
      return new Replica(identity, node, joinProgress, closeables);
    } catch (RuntimeException | Error e) {
      closeables.closeAfter(e);
      throw e;
    }
  }

  private Replica(
      MemberIdentity identity,
      NodeResources node,
      Supplier<String> joinProgress,
      ResourceStack closeables) {
    this.identity = identity;
    this.node = node;
    this.joinProgress = joinProgress;
    this.closeables = closeables;
    NodeSettings settings = node.settings();
    self = settings.self(identity.id());
    monitored =
        new MonitoredStore(node.openStore(identity), failure::complete, node.scheduler()::nanos);
    store = closeables.add(new CachedStore(monitored, node.environment().entropy()));
    keys = closeables.add(new Keys(node.kek(), new Keystore(identity.clusterId())));
    ring().ifPresent(keys::load);
    diskSpace = Suppliers.memoizeWithExpiration(node::diskSpace, DISK_CHECK_INTERVAL);
    disk = new DiskReserve(self.node(), diskSpace);
    applier =
        new StoreApplier(
            identity.clusterId(),
            store,
            keys::find,
            diskSpace.get().floor(),
            node.directory().version()::raiseTo);
    raftCipher = new RaftCipher(keys, this::ring, this::isRetired);
    boolean bootstraps = mayBootstrap();
    if (bootstraps && ring().isEmpty()) {
      raftCipher.offer(node.keyGenerator(keys).bootstrap(new State(store)));
    }
    RatisSettings ratis =
        new RatisSettings(
            self,
            settings.listen().bind(),
            bootstraps,
            node.directory().log(identity),
            identity.clusterId(),
            settings.limits().snapshotEvery(),
            this::notReadyReason,
            node.memberCredentials() == null ? null : node.memberCredentials().context(),
            proposal -> disk.admit(proposal, store));
    TrustedClock clock = node.environment().clock();
    log =
        closeables.add(
            RatisLog.start(ratis, applier, raftCipher, failure::complete, clock::instant));
    node.directory().deleteOtherStores(identity, node.engine());
    WriterSessions sessions =
        new WriterSessions(
            self.name(),
            keys.keystore(),
            log,
            applier.readableState(),
            node.environment().entropy());
    cipher = new ValueCipher(keys, sessions);
    transit = new TransitCipher(cipher, node.environment().entropy());
    cluster = new ClusterView(log, node.peers(), this::status, applier::digestAt);
    // The raw store: probes must respond while a snapshot is being installed.
    statusService =
        new StatusService(
            cluster,
            new SingleFlight<>(),
            store,
            () -> keys.problem().isEmpty(),
            raftCipher::canSeal,
            node::certificateProblem,
            node.environment().auditLog(),
            node.environment().metrics());
    Runnable keyMaintenance =
        new KeyMaintenance(store, log, keys, raftCipher, sessions, node.environment().entropy());
    closeables.add(node.scheduler().repeat(keyMaintenance, KEY_CHECK_INTERVAL));
    ClockMonitor clocks = new ClockMonitor(self, clock, node.scheduler(), cluster);
    closeables.add(
        node.scheduler().repeat(clocks::surveyIfUnchecked, ClockMonitor.STARTUP_INTERVAL));
    survey =
        new PeriodicSurvey(
            cluster::memberStatuses, this::isLeader, List.of(disk::observe, clocks::observe));
    closeables.add(node.scheduler().repeat(survey, PeriodicSurvey.INTERVAL));
    schedule(new Sweeper(), JOB_INTERVAL);
    schedule(new RingRotation(node.keyGenerator(keys)), JOB_INTERVAL);
    schedule(new Reencryption(cipher), JOB_INTERVAL);
    schedule(new TransitRotation(cipher, transit), TRANSIT_ROTATION_INTERVAL);
  }

  private void schedule(Job job, Duration interval) {
    LeaderLoop loop = new LeaderLoop(job, node.environment().with(log, applier.readableState()));
    closeables.add(node.scheduler().repeat(loop::start, interval));
  }

  /**
   * The identity file is not authenticated, so its flag is not enough. Nor is an applied index of
   * 0, because that row can be deleted from a store that has the cluster's keys.
   */
  private boolean mayBootstrap() {
    return identity.bootstrapper()
        && identity.clusterId().isInitializedBy(node.settings().name().value())
        && (ring().isEmpty() || applier.applied().index() > 0);
  }

  private Optional<String> notReadyReason() {
    return raftCipher.canLead()
        ? node.shutdownNotice().get().or(() -> keys.problem().map(Fault::getMessage))
        : Optional.of("It has no raft key yet.");
  }

  private boolean isLeader() {
    return log.status().role() == MemberRole.LEADER;
  }

  /** Returns the routes that this member serves. */
  Router router(InitService init) {
    Services services = services();
    Supplier<String> addresses =
        Suppliers.memoizeWithExpiration(this::addresses, ADDRESS_CHECK_INTERVAL);
    return new Router(
        new Pipeline(node.environment().with(log, applier.readableState())),
        List.of(
            ConsoleFiles.routes(),
            VaultApi.ofMember(services, node.peers()::url),
            NativeApi.ofMember(services, init)),
        node.settings().originCheck(),
        response ->
            response
                .with("Pawl-Revision", applier.revision())
                .with("Pawl-Cluster", addresses.get()));
  }

  private Services services() {
    Environment environment = node.environment();

    ChangeHub changes =
        new ChangeHub(
            applier.readableState(),
            applier::nextCommit,
            log,
            environment.scheduler(),
            environment.entropy());
    ValueReads reads = new ValueReads(cipher, changes);
    TokenService tokens = new TokenService(environment.entropy());
    LoginService logins = new LoginService(tokens, environment.scheduler()::nanos);
    RoleService roles = new RoleService();
    Executor loginThreads = openLoginThreads();
    ProviderClient providers = new ProviderClient(loginThreads, ProviderClient.TIMEOUT);
    return new Services(
        reads,
        new ValueWrites(cipher, reads),
        new TransitService(transit, environment.entropy()),
        new TransitKeyService(transit),
        new KeyService(node.keyGenerator(keys), cluster),
        new RetirementService(cluster, raftCipher::sealsUnder),
        new WriterService(),
        tokens,
        new AccessService(),
        new PolicyService(),
        new MountService(),
        roles,
        new AppRoleService(logins, environment.entropy()),
        new JwtLogin(
            logins, roles, new NimbusJwtVerifier(providers, loginThreads, Ticker.systemTicker())),
        new KubernetesLogin(
            logins,
            roles,
            reads,
            new HttpTokenReviewer(providers, loginThreads, LocalPod.of(System.getenv()))),
        statusService,
        new MembershipService(keys.keystore().cluster(), log),
        new CompactionService(cluster),
        new UpgradeService(cluster),
        new BackupService(log, openSpool()));
  }

  /** Anonymous clients can keep these threads busy, so nothing else depends on them. */
  private Executor openLoginThreads() {
    ExecutorService pool =
        Executors.newFixedThreadPool(LOGIN_THREADS, task -> new Thread(task, "pawl-login"));
    closeables.add(pool::shutdown);
    return pool;
  }

  private BackupSpool openSpool() {
    BackupSpool spool = new BackupSpool(node.directory().backup(), applier);
    closeables.add(
        node.scheduler()
            .repeat(() -> spool.discardIfAbandoned(System.nanoTime()), SPOOL_CHECK_INTERVAL));
    return spool;
  }

  private String addresses() {
    return keys.keystore().cluster()
        + log.members().stream().map(node.peers()::url).collect(joining(",", " ", ""));
  }

  MemberStatus status() {
    ReplicatedLog.Status progress = log.status();
    Optional<String> joining =
        progress.role() == MemberRole.JOINING
            ? Optional.of("Not a member yet. " + joinProgress.get())
            : Optional.empty();
    return node.status(
        identity,
        progress,
        log.leader().map(Member::node),
        applier.revision(),
        applier.clusterVersion(),
        keys.problem()
            .map(Fault::getMessage)
            .or(log::problem)
            .or(monitored::problem)
            .or(() -> joining));
  }

  /** Blocks for as long as a readiness probe does. */
  NodeObserver.Observation observe() {
    List<String> problems = statusService.problems().join();
    return new NodeObserver.Observation(
        problems,
        Optional.of(new ClusterObservation(status(), log.members(), survey.latest(), ring())));
  }

  private boolean isRetired(DekId id) {
    return new State(store).keys().isRetired(id);
  }

  private Optional<KeyRing> ring() {
    return new State(store).keys().ring();
  }

  /** Completes with the first reason why this member cannot continue. Callbacks must not block. */
  CompletableFuture<Fault> failure() {
    return failure;
  }

  Member self() {
    return self;
  }

  ReplicatedLog log() {
    return log;
  }

  /** Blocks until another member has taken over as the leader, or none can. */
  void transferLeadership() {
    var unused = cluster.transferLeadership().join();
  }

  /** Returns a fault if this member's state has diverged from that of the others. */
  Optional<Fault> checkDivergence() {
    return cluster.compareDigests(applier.applied().index()).join();
  }

  @Override
  public void close() {
    closeables.close();
  }
}
