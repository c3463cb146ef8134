// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.StoredIdentity;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.lifecycle.ExpectedDatabase;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.monitor.NodeObserver;
import io.pawl.core.internal.node.monitor.NodeWarnings;
import io.pawl.core.internal.node.monitor.Vitals;
import io.pawl.core.internal.node.monitor.WarningReport;
import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.InProcessTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.peers.Transport;
import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.call.ApplicationExecutors;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.call.Watches;
import io.pawl.core.internal.replica.clock.TrustedClock;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.DatabaseId;
import io.pawl.ports.peers.Report;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.support.SystemScheduler;
import io.pawl.ports.support.Timers;
import io.pawl.ports.system.Scheduler;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process of a cluster. It joins its peers, repairs and scrubs its files, and rotates and
 * re-encrypts in the background. The secret store runs it directly, and applications through the
 * API's {@code Node}, which documents the methods that the two classes share. Thread-safe.
 */
public final class RunningNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
  private static final Duration STANDALONE_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration TLS_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration DIRECTORY_CHECK_INTERVAL = Duration.ofMillis(100);

  /** Keeps a burst of functions that block from using up the threads of the process. */
  private static final int MAX_FUNCTION_THREADS = 512;

  private final ResourceStack closeables;
  private final Supervisor supervisor;
  private final ClusterSetup setup;
  private final Startup startup;
  private final Membership membership;
  private final Calls calls;
  private final NodeWarnings warnings;
  private volatile Optional<String> shutdownNotice = Optional.empty();
  private volatile Duration shutdownDelay = Duration.ZERO;

  /**
   * Starts a node, which resumes as a member or looks for a cluster to join. It never creates a
   * database. A standalone node is ready when this method returns.
   *
   * @param onHalt receives the reason if the node cannot continue. The node then closes itself
   * @throws Fault if it cannot start. Everything that it has opened is closed
   */
  public static RunningNode start(Build build, NodeSettings settings, Consumer<Fault> onHalt) {
    RunningNode node = launch(build, settings, /* mayJoin= */ !settings.isStandalone(), onHalt);
    if (settings.isStandalone()) {
      try {
        node.startup.awaitStandalone(STANDALONE_TIMEOUT);
      } catch (RuntimeException | Error e) {
        ResourceStack.closeAfter(e, node);
        throw e;
      }
    }
    return node;
  }

  /** Runs a node only for as long as it takes to recover its cluster from its data. */
  public static DatabaseId recover(Build build, NodeSettings settings, boolean force) {
    try (RunningNode node = launch(build, settings, /* mayJoin= */ false, reason -> {})) {
      return node.startup.recover(force).database();
    }
  }

  /**
   * @param mayJoin whether the data directory may be empty
   */
  private static RunningNode launch(
      Build build, NodeSettings settings, boolean mayJoin, Consumer<Fault> onHalt) {
    return ResourceStack.ownedBy(
        closeables -> new RunningNode(build, settings, mayJoin, onHalt, closeables));
  }

  private RunningNode(
      Build build,
      NodeSettings settings,
      boolean mayJoin,
      Consumer<Fault> onHalt,
      ResourceStack closeables) {
    this.closeables = closeables;
    closeables.add(Timers.retain());
    NodeResources node = open(build, settings, mayJoin);
    logDatabase(node);
    warnings = node.warnings();
    warnings.update(node.condition(/* foreignPeer= */ Optional.empty()), Optional.empty());
    supervisor = new Supervisor(node);
    setup = new ClusterSetup(node, supervisor);
    startup = new Startup(node, supervisor, setup);
    membership = new Membership(node, supervisor);
    Frontend.Context context =
        new Frontend.Context(
            settings,
            node.ports(),
            node.scheduler(),
            node.memberCredentials(),
            setup,
            supervisor,
            node.directory()::backup,
            membership::foreignPeers,
            this::calls,
            node.wording());
    Frontend frontend = closeables.add(build.frontend().create(context));
    node.backups().ifPresent(closeables::add);
    closeables.add(supervisor).open(frontend);
    node.backups().ifPresent(backups -> closeables.add(backups::abandon));
    closeables.add(membership);
    calls = startCalls(node);
    frontend.listen(closeables);

    closeables.add(node.scheduler().repeat(supervisor::checkDirectory, DIRECTORY_CHECK_INTERVAL));
    membership.start();
    closeables
        .add(new NodeObserver(() -> observe(node), supervisor::crash, node.wording()))
        .start();
    closeables.add(() -> withdraw(frontend));
    supervisor.onHalt(reason -> halt(reason, onHalt));
  }

  /** Opens the directory after all other checks, so that invalid settings do not create one. */
  private NodeResources open(Build build, NodeSettings settings, boolean mayJoin) {
    build.check(settings);
    MemberCredentials credentials = loadCredentials(settings, build.frontend());
    CachingKek kek = closeables.add(new CachingKek(build.kek().get()));
    DataDirectory directory =
        closeables.add(
            build.openDirectory(settings, stored -> requireExpected(stored, settings, mayJoin)));
    SystemScheduler scheduler = closeables.add(new SystemScheduler(build.wallClock()));
    if (credentials != null) {
      closeables.add(scheduler.repeat(credentials::refresh, TLS_CHECK_INTERVAL));
    }
    return new NodeResources(
        build,
        settings,
        directory,
        kek,
        credentials,
        new PeerClient(openTransport(build, settings, credentials)),
        scheduler,
        new TrustedClock(scheduler),
        new SystemEntropy(),
        Optional.ofNullable(settings.backups())
            .map(
                schedule ->
                    new ScheduledBackups(
                        schedule,
                        settings.name(),
                        directory::scheduledBackup,
                        directory::backupLedger,
                        scheduler)),
        new NodeWarnings(build.wallClock().instant(), build.wording()),
        () -> shutdownNotice);
  }

  private static void requireExpected(
      StoredIdentity stored, NodeSettings settings, boolean mayJoin) {
    if (stored.member().isEmpty() && !mayJoin) {
      stored.requireNoUnrecordedMember();
    }
    String directory = settings.data().toAbsolutePath().toString();
    Fault.throwIfPresent(
        new ExpectedDatabase(settings.database())
            .refusalToOpen(directory, stored.member(), mayJoin));
  }

  private static void logDatabase(NodeResources node) {
    Path data = node.settings().data();
    node.directory()
        .identity()
        .ifPresentOrElse(
            member -> LOG.info("{} holds database {}.", data, member.clusterId().database()),
            () ->
                LOG.info(
                    "Found no data in {}. Check that path, unless this node or its disk is new.",
                    data));
  }

  private Transport openTransport(
      Build build, NodeSettings settings, @Nullable MemberCredentials credentials) {
    if (settings.isStandalone()) {
      return closeables.add(new InProcessTransport(this::localNode));
    }
    SSLContext tls = credentials == null ? null : credentials.members().context();
    return closeables.add(new HttpPeerTransport(tls, build.frontend().sentinels()));
  }

  private NodeObserver.Observation observe(NodeResources node) {
    NodeObserver.Observation observation = supervisor.observe();
    warnings.update(node.condition(membership.foreignPeerAdvice()), observation.cluster());
    return observation;
  }

  private LocalNode localNode() {
    Optional<Replica> member = supervisor.serving().map(RunningMember::replica);
    return new LocalNode(supervisor, setup, member);
  }

  /** Calls get their own threads, so that they cannot hold up the node's work. */
  private Calls startCalls(NodeResources node) {
    Executor functions =
        closeables.add(new ApplicationThreads("pawl-function", MAX_FUNCTION_THREADS));
    // Allow one thread per call. A callback may wait for another call, whose result needs a thread
    // of the same pool, so a smaller pool could deadlock.
    Executor callbacks =
        closeables.add(new ApplicationThreads("pawl-callback", 2 * Calls.MAX_CALLS));
    Executor watches = closeables.add(new ApplicationThreads("pawl-watch", Watches.MAX_WATCHES));
    Scheduler steps = closeables.add(new SystemScheduler(node.build().wallClock()));
    Calls started =
        new Calls(
            () -> serving().replica(),
            steps,
            node.entropy(),
            new ApplicationExecutors(
                functions, callbacks, watches, ApplicationExecutors.Caller.BLOCKS),
            node.wording());
    closeables.add(() -> started.abort(supervisor.stopReason()));
    return started;
  }

  /** Returns null without TLS. */
  private static @Nullable MemberCredentials loadCredentials(
      NodeSettings settings, Frontend.Factory frontend) {
    TlsFiles files = settings.tls();
    if (files == null) {
      if (!settings.isLoopbackOnly() && !frontend.isInsecure()) {
        throw RequestError.TLS_REQUIRED.fault(
            "%s would listen on a non-loopback address without TLS.", settings.name().value());
      }
      return null;
    }
    return new MemberCredentials(
        new TlsFiles(files.certificate(), files.key(), frontend.clientAuthorities()),
        files.authorities().get(0),
        settings.name(),
        List.of(settings.listen().advertised().getHost(), settings.http().advertised().getHost()),
        frontend.publicCertificate());
  }

  /**
   * Returns the runner of the application's calls. It uses whichever member is serving, so calls
   * continue after a repair has replaced the member.
   */
  public Calls calls() {
    return calls;
  }

  public void awaitReady(Duration timeout) {
    startup.awaitReady(timeout);
  }

  public Obstacle obstacle() {
    NodeState state = supervisor.lifecycle().state();
    if (state instanceof NodeState.Empty) {
      return membership.awaitsInitialization() ? Obstacle.NO_CLUSTER : Obstacle.NONE;
    }
    if (state instanceof NodeState.Active active && active.self().isJoining()) {
      return Obstacle.NONE;
    }
    boolean lacksQuorum =
        state instanceof NodeState.Suspended
            || supervisor.runningMember().filter(it -> it.log().leader().isEmpty()).isPresent();
    return lacksQuorum ? Obstacle.NO_QUORUM : Obstacle.NONE;
  }

  /** What the node has last observed about itself. Never blocks. */
  public Vitals vitals() {
    return supervisor.vitals();
  }

  /** The node's warnings, and the figures behind them. Never blocks. */
  public WarningReport warningReport() {
    return warnings.latest();
  }

  /** See {@link LocalNode#survey}. */
  public CompletableFuture<List<Report>> survey() {
    return localNode().survey();
  }

  public Optional<Fault> haltCause() {
    return supervisor.haltCause();
  }

  public void backUp(Path file) {
    checkArgument(
        Files.notExists(file, LinkOption.NOFOLLOW_LINKS), "%s exists. Choose another name.", file);
    checkArgument(
        Files.isDirectory(file.resolveSibling(".")), "Create the directory of %s first.", file);
    caughtUp().backups().publish(file);
  }

  /**
   * Returns the serving member once it has caught up. Like a read, this waits for an election to
   * finish, such as the one that always follows the second member's join.
   */
  private RunningMember caughtUp() {
    try {
      return calls.query(this::memberOf).join();
    } catch (CompletionException e) {
      throw Failures.faultOf(e);
    }
  }

  /**
   * Returns the serving member that owns a replica. Throws if a repair has just replaced that
   * member, because the new member may not have caught up.
   */
  private RunningMember memberOf(Replica replica) {
    return supervisor
        .serving()
        .filter(it -> it.replica().equals(replica))
        .orElseThrow(supervisor::refusal);
  }

  private RunningMember serving() {
    return supervisor.serving().orElseThrow(supervisor::refusal);
  }

  /** Steers clients and leadership away, while this node keeps serving. */
  private void withdraw(Frontend frontend) {
    LOG.info("Shutting down.");
    shutdownNotice = Optional.of("This member is shutting down.");
    supervisor.runningMember().ifPresent(RunningMember::transferLeadership);
    frontend.drain();
    Uninterruptibles.sleepUninterruptibly(shutdownDelay);
  }

  private void halt(Fault reason, Consumer<Fault> onHalt) {
    try {
      calls.abort(reason); // First, because the listener may be slow, or wait for a call.
      onHalt.accept(reason);
    } finally {
      close();
    }
  }

  public void stop(Duration delay) {
    shutdownDelay = delay;
    close();
  }

  @Override
  public synchronized void close() {
    closeables.close();
  }
}
