// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import static java.util.Objects.requireNonNull;

import com.google.common.reflect.Reflection;
import io.pawl.core.internal.node.frontend.BackupSpool;
import io.pawl.core.internal.node.frontend.Initializer;
import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.core.internal.node.routes.OperatorRoute;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.replica.BackgroundTasks;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.clock.ClockComparison;
import io.pawl.core.internal.replica.clock.TrustedClock;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.core.internal.replica.keys.StoreEraser;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.operator.OperatorWording;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import io.pawl.ports.peers.RowCount;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.metrics.Metrics;
import io.pawl.secrets.server.pipeline.Authenticator;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Environment;
import io.pawl.secrets.server.pipeline.MemoryBudget;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.pipeline.Pipeline;
import io.pawl.secrets.server.pipeline.Request;
import io.pawl.secrets.server.service.access.AccessService;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.service.cluster.InitService;
import io.pawl.secrets.server.service.cluster.OperatorService;
import io.pawl.secrets.server.service.cluster.PeerService;
import io.pawl.secrets.server.service.keys.KeyService;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.state.token.Token;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The production {@link Replica} and {@link Server} with a list of features, on ports in memory.
 */
public final class InMemoryMember {
  public static final ClusterId CLUSTER = TestStates.CLUSTER;
  public static final Caller OPERATOR = certificate("ops");

  public final Replica replica;
  public final Server server;
  public final List<Task> jobs;
  public final KeyService keys;
  public final PeerService peers;
  public final TokenService tokens;
  public final AccessService access = new AccessService();
  public final Environment environment;
  public final Pipeline pipeline;
  public final List<AuditRecord> auditLog = new ArrayList<>();
  public RowCount rows = new RowCount(0, Integer.MAX_VALUE, 0);
  private final StoreApplier applier;

  /** Opens a replica, whose peers are unreachable. The member {@code n1} bootstraps its cluster. */
  public InMemoryMember(
      List<Feature> features,
      Member self,
      LocalStore store,
      Function<Replica.LogContext, RunningLog> startLog,
      Scheduler scheduler,
      Entropy entropy) {
    this(
        features,
        member -> {
          TrustedClock clock = new TrustedClock(scheduler);
          clock.observe(new ClockComparison(List.of(), 0), scheduler.millis());
          Replica.Settings settings =
              new Replica.Settings(
                  Server.catalogOf(features),
                  CLUSTER,
                  self.name(),
                  self.node().equals("n1"),
                  new Replica.Ports(
                      new InMemoryKek(1), unreachablePeers(), entropy, scheduler, clock),
                  0,
                  version -> {},
                  any -> member.status(self),
                  StoreEraser.NONE,
                  () -> {},
                  failure -> {});
          return Replica.open(settings, store, startLog);
        });
  }

  /** Attaches a server to a running replica. */
  public InMemoryMember(List<Feature> features, Replica replica) {
    this(features, member -> replica);
  }

  private InMemoryMember(List<Feature> features, Function<InMemoryMember, Replica> open) {
    replica = open.apply(this);
    applier = replica.storage().applier();
    Scheduler scheduler = replica.ports().scheduler();
    Environment node =
        new Environment(
            Optional.empty(),
            replica.catalog().state(OrderedBytes.EMPTY),
            new Authenticator(true, Set.of("ops")),
            record -> {
              auditLog.add(record);
              // Other requests may run before this one continues.
              return scheduler.blocking(() -> null);
            },
            new NoMetrics(),
            scheduler,
            replica.ports().clock(),
            replica.ports().entropy());
    Initializer initializer = unavailable(Initializer.class);
    LocalNode localNode = new LocalNode(new AlwaysServing(), initializer);
    Server.Platform platform =
        new Server.Platform(
            new Readiness(
                replica,
                Optional::empty,
                Optional::empty,
                Optional::empty,
                OperatorWording.INSTANCE),
            new BackupSpool(
                () -> {
                  throw noDirectory();
                },
                applier,
                () -> new DiskSpace(0, 0)),
            new InitService(initializer),
            localNode);
    server = new Server(features, replica, node, platform);
    keys = new KeyService(replica.keys().lifecycle());
    peers = new PeerService(localNode.with(replica));
    jobs = Stream.concat(BackgroundTasks.jobsOf(replica).stream(), server.jobs().stream()).toList();
    tokens = server.require(TokenService.class);
    environment = node.with(replica);
    pipeline = server.pipeline();
  }

  /** A port that needs a data directory or a network, and so fails every call. */
  public static <T> T unavailable(Class<T> port) {
    return Reflection.newProxy(
        port,
        (proxy, method, arguments) -> {
          throw noDirectory();
        });
  }

  private static Fault noDirectory() {
    return new Fault(StoreError.STORE_UNAVAILABLE, "This member has no data directory.");
  }

  public Operation<Record> rotate(Purpose purpose) {
    return operate(OperatorRoute.ROTATE, "", new KeyApi.RotateRequest(purpose));
  }

  public Operation<Record> remove(String member) {
    return operate(OperatorRoute.REMOVE_MEMBER, member, null);
  }

  private Operation<Record> operate(OperatorRoute route, String wildcard, @Nullable Record body) {
    return new OperatorService(replica).respond(route, new Input(wildcard, body));
  }

  private record Input(String wildcard, @Nullable Record body) implements HttpInput {
    @Override
    public List<String> parameters(String name) {
      return List.of();
    }

    @Override
    public <T extends Record> T json(Class<T> type) {
      return type.cast(requireNonNull(body));
    }
  }

  private MemberStatus status(Member self) {
    RunningLog log = replica.consensus().log();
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
        new DiskSpace(1L << 40, 0),
        Optional.of(rows),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        MemberStatus.Maintenance.UNKNOWN);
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
    return replica
        .consensus()
        .log()
        .propose(new Proposal(environment.entropy().requestId(applier.revision()), firstKeys()));
  }

  /** The keys that the log depends on, or else new ones for a new or restored cluster. */
  public KeyChange.Bootstrap firstKeys() {
    return replica
        .keys()
        .raftCipher()
        .bootstrap()
        .orElseGet(() -> replica.keys().generator().bootstrap(applier.readableState()));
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
        (proxy, method, arguments) ->
            method.getName().equals("url")
                ? ((Member) arguments[0]).clientAddress()
                : CompletableFuture.failedFuture(new ConnectException()));
  }

  private static final class NoMetrics implements Metrics {
    @Override
    public void record(String operation, String outcome, long nanos) {}

    @Override
    public void recordDecryptionFailure(CiphertextSource source) {}

    @Override
    public String export(List<Sample> samples) {
      return "";
    }
  }

  private static final class AlwaysServing implements Standby {
    @Override
    public String kind() {
      return "secret-store";
    }

    @Override
    public boolean isServing() {
      return true;
    }

    @Override
    public boolean isMoving() {
      return false;
    }

    @Override
    public Fault refusal() {
      throw new IllegalStateException("A member in memory is never in standby.");
    }

    @Override
    public Optional<StoredMember> storedMember() {
      return Optional.empty();
    }
  }
}
