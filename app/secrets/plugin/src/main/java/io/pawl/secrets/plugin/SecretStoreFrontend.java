// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin;

import io.pawl.core.internal.node.capacity.ShortagePolicy;
import io.pawl.core.internal.node.frontend.BackupSpool;
import io.pawl.core.internal.node.frontend.ClusterHeaders;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.repair.Scrubber;
import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.ports.support.ResourceStack;
import io.pawl.secrets.console.ConsoleFiles;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.audit.file.AuditDestination;
import io.pawl.secrets.server.audit.file.FileAuditLog;
import io.pawl.secrets.server.http.HttpServer;
import io.pawl.secrets.server.http.OriginCheck;
import io.pawl.secrets.server.http.Router;
import io.pawl.secrets.server.http.v1.NativeApi;
import io.pawl.secrets.server.http.vault.VaultApi;
import io.pawl.secrets.server.metrics.Metrics;
import io.pawl.secrets.server.metrics.PrometheusMetrics;
import io.pawl.secrets.server.pipeline.Authenticator;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Environment;
import io.pawl.secrets.server.pipeline.Pipeline;
import io.pawl.secrets.server.service.cluster.ClientShortagePolicy;
import io.pawl.secrets.server.service.cluster.InitService;
import io.pawl.secrets.server.service.cluster.PeerService;
import io.pawl.secrets.server.service.cluster.StandbyService;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves both APIs and the console on a node's HTTP address. */
final class SecretStoreFrontend implements Frontend {
  private static final Logger LOG = LoggerFactory.getLogger(SecretStoreFrontend.class);
  private static final Duration AUDIT_CHECK_INTERVAL = Duration.ofMillis(250);

  private final SecretStore settings;
  private final Context node;
  private final PrometheusMetrics metrics;
  private final ResourceStack closeables = new ResourceStack();
  private final Environment environment;
  private final InitService init;
  private final LocalNode localNode;
  private final Router standbyRouter;
  private volatile Router memberRouter;
  private volatile Optional<HttpServer> http = Optional.empty();

  SecretStoreFrontend(SecretStore settings, Context node, PrometheusMetrics metrics) {
    this.settings = settings;
    this.node = node;
    this.metrics = metrics;
    metrics.watchForeignPeers(node.foreignPeers());
    environment =
        new Environment(
            Optional.empty(),
            Features.CATALOG.state(OrderedBytes.EMPTY),
            new Authenticator(node.credentials() != null, settings.security().operators()),
            openAuditLog(),
            metrics,
            node.scheduler(),
            node.ports().clock(),
            node.ports().entropy());
    init = new InitService(node.initializer());
    localNode = new LocalNode(node.standby(), node.initializer());
    StandbyService standby = new StandbyService(node.standby());
    standbyRouter =
        new Router(
            new Pipeline(environment),
            List.of(
                ConsoleFiles.routes(),
                VaultApi.ofStandby(standby),
                NativeApi.ofStandby(standby, init, new PeerService(localNode))),
            originCheck(),
            response -> {});
    memberRouter = standbyRouter;
  }

  private AuditLog openAuditLog() {
    AuditDestination destination = settings.auditLog();
    if (destination == null) {
      return AuditLog.DISABLED;
    }
    FileAuditLog log =
        closeables.add(new FileAuditLog(destination, metrics::recordAuditFileDeletion));
    log.recordStart();
    closeables.add(
        node.scheduler()
            .repeat(() -> log.maintain(node.scheduler().nanos()), AUDIT_CHECK_INTERVAL));
    return log;
  }

  /**
   * Only plain HTTP on loopback needs the defense against DNS rebinding. With TLS, the certificate
   * already binds the node to its hostnames, and the port for a proxy grants nothing without a
   * token.
   */
  private OriginCheck originCheck() {
    Address address = node.settings().http();
    boolean isPlainLoopback = node.credentials() == null && address.bindsLoopback();
    return new OriginCheck(
        isPlainLoopback ? Optional.of(address.advertised().getHost()) : Optional.empty());
  }

  @Override
  public void listen(ResourceStack resources) {
    MemberCredentials credentials = node.credentials();
    HttpServer.Tls tls = null;
    if (credentials != null) {
      tls = new HttpServer.Tls(credentials.everyone(), credentials.members());
      metrics.watchAuthorities(credentials.members(), credentials.clients());
    }
    HttpServer server =
        resources.add(HttpServer.start(node.settings().http().socket(), tls, this::router));
    http = Optional.of(server);
    Security.PublicPort publicPort = settings.security().publicPort();
    if (credentials != null && publicPort != null) {
      server.listen(
          publicPort.address(),
          new HttpServer.Tls(credentials.publicPort().orElseThrow(), credentials.members()),
          () -> router().withoutDiscovery());
      LOG.info("Listening on port {} with the public certificate.", publicPort.address().getPort());
    }
    InetSocketAddress plain = settings.security().plainHttp();
    if (plain != null) {
      server.listen(plain, /* tls= */ null, () -> router().withoutDiscovery());
      LOG.info(
          "Listening on port {} without TLS. Only a proxy should be able to reach it.",
          plain.getPort());
    }
  }

  private Router router() {
    // Read it first, because a member that is attached after the check may not serve yet.
    Router attached = memberRouter;
    return node.standby().isServing() ? attached : standbyRouter;
  }

  @Override
  public void attach(Replica replica, Readiness readiness, ResourceStack resources) {
    BackupSpool spool = node.newSpool(replica, resources);
    Server server =
        resources.add(
            new Server(
                Features.ALL,
                replica,
                environment,
                new Server.Platform(readiness, spool, init, localNode)));
    server.jobs().forEach(it -> resources.add(node.scheduler().repeat(it.action(), it.interval())));
    ClusterHeaders headers = new ClusterHeaders(replica);
    memberRouter =
        new Router(
            server.pipeline(),
            List.of(ConsoleFiles.routes(), server.vaultRoutes(), server.nativeRoutes()),
            originCheck(),
            response -> headers.addTo(response::with));
  }

  /** Omits the fault's detail, because health checks are unauthenticated. */
  @Override
  public Optional<String> problem() {
    return environment.auditLog().problem().map(fault -> fault.sentinel().description());
  }

  @Override
  public ShortagePolicy newShortagePolicy() {
    return new ClientShortagePolicy();
  }

  @Override
  public void onScrub(Scrubber.Outcome outcome) {
    metrics.recordScrub(outcome);
  }

  @Override
  public void onDecryptionFailure() {
    metrics.recordDecryptionFailure(Metrics.CiphertextSource.STORE);
  }

  @Override
  public void drain() {
    http.ifPresent(HttpServer::disableKeepAlive);
  }

  @Override
  public void close() {
    closeables.close();
  }
}
