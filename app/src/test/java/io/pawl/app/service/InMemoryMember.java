// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import com.google.common.reflect.Reflection;
import io.pawl.app.pipeline.Authenticator;
import io.pawl.app.pipeline.Caller;
import io.pawl.app.pipeline.ClockComparison;
import io.pawl.app.pipeline.Environment;
import io.pawl.app.pipeline.MemoryBudget;
import io.pawl.app.pipeline.MemoryBudget.Lease;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.pipeline.Outcome;
import io.pawl.app.pipeline.Pipeline;
import io.pawl.app.pipeline.Request;
import io.pawl.app.pipeline.TrustedClock;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.service.auth.AccessService;
import io.pawl.app.service.auth.AppRoleService;
import io.pawl.app.service.auth.JwtLogin;
import io.pawl.app.service.auth.KubernetesLogin;
import io.pawl.app.service.auth.LoginService;
import io.pawl.app.service.auth.PolicyService;
import io.pawl.app.service.auth.RoleService;
import io.pawl.app.service.auth.TokenService;
import io.pawl.app.service.background.Job;
import io.pawl.app.service.background.Reencryption;
import io.pawl.app.service.background.RingRotation;
import io.pawl.app.service.background.Sweeper;
import io.pawl.app.service.background.TransitRotation;
import io.pawl.app.service.cluster.BackupService;
import io.pawl.app.service.cluster.ClusterView;
import io.pawl.app.service.cluster.CompactionService;
import io.pawl.app.service.cluster.MembershipService;
import io.pawl.app.service.cluster.SingleFlight;
import io.pawl.app.service.cluster.StatusService;
import io.pawl.app.service.cluster.UpgradeService;
import io.pawl.app.service.keys.KeyGenerator;
import io.pawl.app.service.keys.KeyService;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.keys.RetirementService;
import io.pawl.app.service.keys.WriterService;
import io.pawl.app.service.keys.WriterSessions;
import io.pawl.app.service.mounts.MountService;
import io.pawl.app.service.transit.TransitCipher;
import io.pawl.app.service.transit.TransitKeyService;
import io.pawl.app.service.transit.TransitService;
import io.pawl.app.service.values.ChangeHub;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.app.service.values.ValuePath;
import io.pawl.app.service.values.ValuePrefix;
import io.pawl.app.service.values.ValueReads;
import io.pawl.app.service.values.ValueWrites;
import io.pawl.domain.ClusterVersion;
import io.pawl.domain.Command;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.access.Token;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.AuditLog;
import io.pawl.ports.AuditRecord;
import io.pawl.ports.DiskSpace;
import io.pawl.ports.Entropy;
import io.pawl.ports.JwtVerifier;
import io.pawl.ports.Member;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.Metrics;
import io.pawl.ports.Metrics.Gauge;
import io.pawl.ports.Peers;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.Scheduler;
import io.pawl.ports.TokenReviewer;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryKek;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A member's real pipeline and services, without HTTP or files. The test supplies the ports. */
public final class InMemoryMember {
  public static final ClusterId CLUSTER = new ClusterId(1, 2);
  public static final Caller OPERATOR = certificate("ops");

  public final ValueReads reads;
  public final ValueWrites writes;
  public final Reencryption reencryption;
  public final TransitRotation transitRotation;
  public final List<Job> jobs;
  public final Environment environment;
  public final TransitService transit;
  public final TransitKeyService transitKeys;
  public final KeyService keys;
  public final TokenService tokens;
  public final AccessService access = new AccessService();
  public final PolicyService policies = new PolicyService();
  public final MountService mounts = new MountService();
  public final Pipeline pipeline;
  public final List<AuditRecord> auditLog = new ArrayList<>();

  private final LoginService logins;
  public final AppRoleService appRoles;
  private final KeyGenerator generator;
  private final ReplicatedLog log;
  private final Entropy entropy;
  final ClusterView cluster;
  private final StoreApplier applier;

  public InMemoryMember(
      Member self, ReplicatedLog log, StoreApplier applier, Scheduler scheduler, Entropy entropy) {
    Keys unwrapped = new Keys(new InMemoryKek(1), new Keystore(CLUSTER));
    TrustedClock clock = new TrustedClock(scheduler);
    clock.observe(new ClockComparison(List.of(), 0, 0), scheduler.millis());
    generator = new KeyGenerator(self.name(), unwrapped, entropy, clock);
    this.log = log;
    this.entropy = entropy;
    WriterSessions sessions =
        new WriterSessions(
            self.name(), unwrapped.keystore(), log, applier.readableState(), entropy);
    ValueCipher cipher = new ValueCipher(unwrapped, sessions);
    reads =
        new ValueReads(
            cipher,
            new ChangeHub(applier.readableState(), applier::nextCommit, log, scheduler, entropy));
    writes = new ValueWrites(cipher, reads);
    reencryption = new Reencryption(cipher);
    TransitCipher transitCipher = new TransitCipher(cipher, entropy);
    transit = new TransitService(transitCipher, entropy);
    transitKeys = new TransitKeyService(transitCipher);
    tokens = new TokenService(entropy);
    logins = new LoginService(tokens, scheduler::nanos);
    appRoles = new AppRoleService(logins, entropy);
    this.applier = applier;
    cluster = new ClusterView(log, unreachablePeers(), () -> status(self, log), applier::digestAt);
    keys = new KeyService(generator, cluster);
    transitRotation = new TransitRotation(cipher, new TransitCipher(cipher, entropy));
    jobs = List.of(new Sweeper(), new RingRotation(generator), reencryption, transitRotation);
    environment =
        new Environment(
            Optional.of(log),
            applier.readableState(),
            new Authenticator(true, Set.of("ops")),
            record -> {
              auditLog.add(record);
              // Other requests may run before this one continues.
              return scheduler.blocking(() -> null);
            },
            new NoMetrics(),
            scheduler,
            clock,
            entropy);
    pipeline = new Pipeline(environment);
  }

  public static StoreApplier applier(WriterRegistryStore store) {
    return new StoreApplier(CLUSTER, store, new InMemoryKek(1)::unwrap);
  }

  private MemberStatus status(Member self, ReplicatedLog log) {
    return new MemberStatus(
        self,
        CLUSTER,
        log.status(),
        log.leader().map(Member::node),
        applier.revision(),
        "memory",
        new MemberStatus.Versions("test", ClusterVersion.SUPPORTED, applier.clusterVersion()),
        "memory",
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new DiskSpace(Long.MAX_VALUE, 0),
        Optional.empty());
  }

  /** Every use case, for a test that serves the routes. */
  public Services services(
      BackupService.Spool backups, JwtVerifier verifier, TokenReviewer reviewer) {
    ReplicatedLog log = cluster.log();
    RoleService roles = new RoleService();
    return new Services(
        reads,
        writes,
        transit,
        transitKeys,
        keys,
        new RetirementService(cluster, key -> true),
        new WriterService(),
        tokens,
        access,
        policies,
        mounts,
        roles,
        appRoles,
        new JwtLogin(logins, roles, verifier),
        new KubernetesLogin(logins, roles, reads, reviewer),
        new StatusService(
            cluster,
            new SingleFlight<>(),
            applier.readableState(),
            () -> true,
            () -> true,
            Optional::empty,
            AuditLog.DISABLED,
            new NoMetrics()),
        new MembershipService(CLUSTER, log),
        new CompactionService(cluster),
        new UpgradeService(cluster),
        new BackupService(log, backups));
  }

  /** A value in the default mount. */
  public static ValuePath path(String name) {
    return ValuePath.of(Mount.DEFAULT, name);
  }

  public static ValuePrefix prefix(String text) {
    return new ValuePrefix(Mount.DEFAULT, text);
  }

  public static Caller certificate(String name) {
    Caller.Certificate certificate = new Caller.Certificate(name, false, Long.MAX_VALUE);
    return new Caller("10.0.0.7", Optional.of(certificate), Optional.empty());
  }

  public static Caller token(String secret) {
    return new Caller("10.0.0.7", Optional.empty(), Optional.of(Token.digestOf(secret)));
  }

  /** Returns the value of a success, or throws the fault of a failure. */
  public static <T> T resultOf(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Failure<T> failure) {
      throw failure.fault();
    }
    return ((Outcome.Success<T>) outcome).value();
  }

  /** Proposes the cluster's first keys. */
  public CompletableFuture<Result> bootstrap() {
    return log.propose(new Proposal(entropy.requestId(applier.revision()), firstKeys()));
  }

  /** Generates the first keys of a new or restored cluster. */
  public Command.Bootstrap firstKeys() {
    return generator.bootstrap(new State(applier.readableState()));
  }

  /** Returns a lease on an unlimited budget. */
  public Lease lease(Caller caller) {
    return new MemoryBudget(Long.MAX_VALUE).open(pipeline.accountOf(caller));
  }

  public <T> CompletableFuture<Outcome<T>> serve(Request request, Supplier<Operation<T>> parser) {
    return pipeline.run(request, mounts -> parser.get());
  }

  private static Peers unreachablePeers() {
    return Reflection.newProxy(
        Peers.class,
        (proxy, method, arguments) -> CompletableFuture.failedFuture(new ConnectException()));
  }

  private static final class NoMetrics implements Metrics {
    @Override
    public void record(String operation, String outcome, long nanos) {}

    @Override
    public String export(List<Gauge> gauges) {
      return "";
    }
  }
}
