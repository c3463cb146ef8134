// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import io.pawl.app.http.HttpServer;
import io.pawl.app.infra.FileAuditLog;
import io.pawl.app.infra.HttpPeers;
import io.pawl.app.infra.PrometheusMetrics;
import io.pawl.app.infra.SystemScheduler;
import io.pawl.app.pipeline.Authenticator;
import io.pawl.app.pipeline.Environment;
import io.pawl.app.tls.Credentials;
import io.pawl.app.tls.TlsFiles;
import io.pawl.app.vault.SystemRandom;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.AuditLog;
import io.pawl.ports.file.ResourceStack;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A running node. It accepts HTTP requests immediately, and becomes a member once it has joined or
 * initialized a cluster. See {@link Membership}.
 */
public final class Node implements AutoCloseable {

  private final NodeSettings settings;
  private final ResourceStack parts = new ResourceStack();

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
  public static Node start(NodeSettings settings, Consumer<Fault> halt) {
    Node node = new Node(settings);
    try {
      node.open(halt);
      return node;
    } catch (RuntimeException | Error e) {
      node.parts.closeAfter(e);
      throw e;
    }
  }

  private void open(Consumer<Fault> halt) {
    var engine = DataFolder.engine(settings.engine());
    TlsFiles files = settings.security().tls();
    Path ca = settings.security().members();
    Credentials members = files == null || ca == null ? null : credentials(files, ca);
    if (members == null && !settings.isLocal() && !settings.security().insecure()) {
      throw new Fault(
          Sentinel.TLS_REQUIRED,
          "%s would listen on a non-loopback address without TLS."
              .formatted(settings.name().value()));
    }
    var kek = parts.add(settings.kek().open());
    DataFolder folder = parts.add(DataFolder.open(settings));
    SystemScheduler scheduler = parts.add(new SystemScheduler());
    Path auditFile = settings.trail();
    Environment environment =
        new Environment(
            Optional.empty(),
            OrderedBytes.EMPTY,
            new Authenticator(members != null, settings.security().operators()),
            auditFile == null ? AuditLog.DISABLED : parts.add(new FileAuditLog(auditFile)),
            new PrometheusMetrics(),
            scheduler,
            new SystemRandom());
    HttpPeers peers = new HttpPeers(members == null ? null : members.context());
    NodeResources resources =
        new NodeResources(settings, folder, engine, kek, members, peers, scheduler, environment);
    Membership membership = parts.add(new Membership(resources, halt));
    membership.open();
    HttpServer.Tls tls = null;
    if (files != null && ca != null && members != null) {
      TlsFiles trustingBoth = files.accepting(files.authorities().get(0), ca);
      tls = new HttpServer.Tls(Credentials.of(trustingBoth).context(), members);
    }
    parts.add(HttpServer.start(settings.httpAddress(), tls, membership::router));
    membership.start();
  }

  /** Loads and validates the credentials for traffic between members, which trust only their CA. */
  private Credentials credentials(TlsFiles files, Path members) {
    Credentials credentials = Credentials.of(files.accepting(members));
    if (!credentials.name().equals(settings.name())) {
      throw new Fault(
          Sentinel.CERTIFICATE_UNUSABLE,
          "The certificate was issued to %s, but this node is %s."
              .formatted(credentials.name().value(), settings.name().value()));
    }
    if (credentials.shareAuthority(Credentials.of(files))) {
      throw new Fault(
          Sentinel.CERTIFICATE_UNUSABLE,
          "--members-ca and --tls-ca share a CA, so any client could join the cluster and read"
              + " everything. Use a separate CA for members.");
    }
    return credentials;
  }

  /** Returns the version in the jar's manifest, or {@code development} if not run from a jar. */
  public static String version() {
    return Optional.ofNullable(Node.class.getPackage().getImplementationVersion())
        .orElse("development");
  }

  /** Stops the node. If it was the leader, the remaining members elect a new one. */
  @Override
  public void close() {
    parts.close();
  }
}
