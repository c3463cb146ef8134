// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.app.backup.ScheduledBackups;
import io.pawl.app.infra.AuditDestination;
import io.pawl.app.infra.CachingKek;
import io.pawl.app.infra.Engines;
import io.pawl.app.infra.FileAuditLog;
import io.pawl.app.infra.HttpPeers;
import io.pawl.app.infra.PrometheusMetrics;
import io.pawl.app.infra.SystemScheduler;
import io.pawl.app.kek.KekSource;
import io.pawl.app.protocol.error.RequestError;
import io.pawl.app.protocol.tls.MemberCredentials;
import io.pawl.app.protocol.tls.TlsFiles;
import io.pawl.app.repair.DiagnosingEngine;
import io.pawl.app.replica.clock.TrustedClock;
import io.pawl.app.server.http.HttpServer;
import io.pawl.app.server.pipeline.Authenticator;
import io.pawl.app.server.pipeline.Environment;
import io.pawl.app.server.ports.AuditLog;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.ports.kek.KekError;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemEntropy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. It accepts HTTP requests immediately, and becomes a member once it has joined or
 * initialized a cluster. See {@link Supervisor}.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final Duration TLS_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration AUDIT_CHECK_INTERVAL = Duration.ofMillis(250);

  private final NodeSettings settings;
  private final ResourceStack closeables = new ResourceStack();

  private volatile Optional<String> shutdownNotice = Optional.empty();
  private volatile Duration shutdownDelay = Duration.ZERO;

  private Node(NodeSettings settings) {
    this.settings = settings;
  }

  /**
   * Starts a node. If startup fails, everything opened so far is closed. Invalid settings do not
   * leave a new data directory behind.
   *
   * @param halt called at most once, to exit the process if the node cannot continue
   * @throws Fault if the node cannot start
   */
  public static Node start(Build build, NodeSettings settings, Consumer<Fault> halt) {
    return start(build, settings, halt, InstantSource.system());
  }

  /**
   * Like {@link #start(Build, NodeSettings, Consumer)}, with another wall clock than the system's.
   */
  public static Node start(
      Build build, NodeSettings settings, Consumer<Fault> halt, InstantSource wallClock) {
    Node node = new Node(settings);
    try {
      node.open(build, halt, wallClock);
      return node;
    } catch (RuntimeException | Error e) {
      node.closeables.closeAfter(e);
      throw e;
    }
  }

  private void open(Build build, Consumer<Fault> halt, InstantSource wallClock) {
    build.log().check();
    var engine = new DiagnosingEngine(Engines.named(settings.engine()));
    MemberCredentials memberCredentials = loadCredentials();
    if (memberCredentials == null
        && !settings.isLoopbackOnly()
        && !settings.security().insecure()) {
      throw RequestError.TLS_REQUIRED.fault(
          "%s would listen on a non-loopback address without TLS.", settings.name().value());
    }
    if (settings.kek() instanceof KekSource.Unconfigured) {
      throw KekError.KEK_REQUIRED.fault(
          "No KEK is configured. For a new cluster, generate one with `pawl kek generate FILE`.");
    }
    PrometheusMetrics metrics = new PrometheusMetrics();
    CachingKek kek = closeables.add(new CachingKek(metrics.meter(settings.kek().open())));
    DataDirectory directory =
        closeables.add(
            DataDirectory.open(settings, build.log(), build.catalog().supportedVersion()));
    SystemScheduler scheduler = closeables.add(new SystemScheduler(wallClock));
    Environment environment =
        new Environment(
            Optional.empty(),
            build.catalog().state(OrderedBytes.EMPTY),
            new Authenticator(memberCredentials != null, settings.security().operators()),
            openAuditLog(scheduler, metrics),
            metrics,
            scheduler,
            new TrustedClock(scheduler),
            new SystemEntropy());
    HttpPeers peers =
        new HttpPeers(memberCredentials == null ? null : memberCredentials.members().context());
    NodeResources resources =
        new NodeResources(
            build,
            settings,
            directory,
            engine,
            kek,
            memberCredentials,
            peers,
            scheduler,
            environment,
            metrics,
            Optional.ofNullable(settings.backups())
                .map(
                    schedule ->
                        new ScheduledBackups(
                            schedule,
                            settings.name(),
                            directory.scheduledBackup(),
                            directory.backupLedger(),
                            scheduler)),
            () -> shutdownNotice);
    Supervisor supervisor = closeables.add(new Supervisor(resources));
    supervisor.open();
    Membership membership = closeables.add(new Membership(resources, supervisor));
    metrics.watchForeignPeers(membership::foreignPeers);
    HttpServer.Tls tls = null;
    if (memberCredentials != null) {
      tls = new HttpServer.Tls(memberCredentials.everyone(), memberCredentials.members());
      closeables.add(scheduler.repeat(memberCredentials::refresh, TLS_CHECK_INTERVAL));
      metrics.watchAuthorities(memberCredentials.members(), memberCredentials.clients());
    }
    HttpServer server =
        closeables.add(HttpServer.start(settings.http().socket(), tls, supervisor::router));
    listenForProxy(server, supervisor);
    supervisor.onHalt(halt);
    membership.start();
    closeables.add(new NodeObserver(supervisor::observe)).start();
    closeables.add(() -> withdraw(server, supervisor));
  }

  private void listenForProxy(HttpServer server, Supervisor supervisor) {
    InetSocketAddress address = settings.security().plainHttp();
    if (address != null) {
      server.listen(address, /* tls= */ null, () -> supervisor.router().withoutDiscovery());
      LOG.info(
          "Listening on port {} without TLS. Only a proxy should be able to reach it.",
          address.getPort());
    }
  }

  /**
   * Steers clients and leadership away from this node, which keeps serving meanwhile (ADR 0066).
   */
  private void withdraw(HttpServer server, Supervisor supervisor) {
    LOG.info("Shutting down.");
    shutdownNotice = Optional.of("This member is shutting down.");
    supervisor.replica().ifPresent(RunningMember::transferLeadership);
    server.disableKeepAlive();
    Uninterruptibles.sleepUninterruptibly(shutdownDelay);
  }

  private AuditLog openAuditLog(SystemScheduler scheduler, PrometheusMetrics metrics) {
    AuditDestination destination = settings.auditLog();
    if (destination == null) {
      return AuditLog.DISABLED;
    }
    FileAuditLog auditLog =
        closeables.add(new FileAuditLog(destination, metrics::recordAuditFileDeletion));
    closeables.add(
        scheduler.repeat(() -> auditLog.maintain(scheduler.nanos()), AUDIT_CHECK_INTERVAL));
    return auditLog;
  }

  /** Returns null without TLS. */
  private @Nullable MemberCredentials loadCredentials() {
    TlsFiles files = settings.security().tls();
    Path ca = settings.security().membersCa();
    List<String> hosts =
        List.of(settings.listen().advertised().getHost(), settings.http().advertised().getHost());
    return files == null || ca == null
        ? null
        : new MemberCredentials(files, ca, settings.name(), hosts);
  }

  /**
   * Stops the node gracefully. It fails its readiness probe, transfers leadership, and finishes the
   * requests that it has accepted.
   *
   * @param delay how long to keep accepting connections, so that load balancers can notice the
   *     probe
   */
  public void stop(Duration delay) {
    shutdownDelay = delay;
    closeables.close();
  }

  /** {@linkplain #stop Stops} the node without a delay. */
  @Override
  public void close() {
    stop(Duration.ZERO);
  }
}
