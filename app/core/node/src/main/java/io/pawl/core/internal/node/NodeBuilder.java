// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.backup.BackupSchedule;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.peers.PeerFrontend;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures and starts a {@link Node}, whose documentation has an example. Not thread-safe. */
public final class NodeBuilder {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private Catalog catalog = CommitSlice.CATALOG;
  private @Nullable NodeName name;
  private @Nullable Path data;
  private @Nullable Supplier<? extends Kek> kek;
  private @Nullable Engine store;
  private @Nullable LogEngine log;
  private @Nullable Address raft;
  private @Nullable Address http;
  private @Nullable List<HostAndPort> peers;
  private @Nullable TlsFiles tls;
  private @Nullable BackupSchedule backups;
  private Limits limits = Limits.DEFAULT;
  private String release = "unversioned";
  private InstantSource wallClock = InstantSource.system();
  private Consumer<Fault> onHalt = reason -> LOG.error("This node cannot continue.", reason);
  private Frontend.Factory frontend = PeerFrontend::new;

  NodeBuilder() {}

  /** Required. Unique within the cluster, and with TLS, the common name of the certificate. */
  public NodeBuilder name(String name) {
    this.name = new NodeName(name);
    return this;
  }

  /** Required. A directory on a local disk for this node alone, which is created if necessary. */
  public NodeBuilder data(Path directory) {
    this.data = directory;
    return this;
  }

  /** Required. Opens the key encryption key that all nodes share. The node closes the result. */
  public NodeBuilder kek(Supplier<? extends Kek> opener) {
    this.kek = opener;
    return this;
  }

  /** Required. Nodes may use different storage engines, and may switch at a restart. */
  public NodeBuilder store(Engine engine) {
    this.store = engine;
    return this;
  }

  /** Required. The implementation of consensus. */
  public NodeBuilder log(LogEngine engine) {
    this.log = engine;
    return this;
  }

  /**
   * Required. The addresses for Raft and for other requests between members, as {@code HOST:PORT}.
   * Without {@link #tls}, both must be loopback addresses.
   */
  public NodeBuilder listen(String raft, String http) {
    return listen(Address.of(parse(raft)), Address.of(parse(http)));
  }

  /** Like {@link #listen(String, String)}, if the bound and advertised addresses differ. */
  public NodeBuilder listen(Address raft, Address http) {
    this.raft = raft;
    this.http = http;
    return this;
  }

  /**
   * Required. The advertised HTTP addresses of all nodes, including this one. Give every node the
   * same list.
   */
  public NodeBuilder peers(String... addresses) {
    this.peers = Stream.of(addresses).map(NodeBuilder::parse).toList();
    return this;
  }

  /**
   * Enables mutual TLS, with PEM files that are reloaded when they change. Anyone with a
   * certificate from this CA can join the cluster. The CA must sign the members' certificates
   * itself, not through an intermediate CA.
   */
  public NodeBuilder tls(Path certificate, Path key, Path membersCa) {
    this.tls = new TlsFiles(certificate, key, List.of(membersCa));
    return this;
  }

  /** Schedules backups. By default, or with null, there are none. */
  public NodeBuilder backups(@Nullable BackupSchedule schedule) {
    this.backups = schedule;
    return this;
  }

  /** Replaces the defaults for snapshots, scrubs and the disk reserve. */
  public NodeBuilder limits(Limits limits) {
    this.limits = limits;
    return this;
  }

  /** Names the application's release in status reports. */
  public NodeBuilder release(String release) {
    this.release = release;
    return this;
  }

  /** Replaces the system's wall clock. */
  public NodeBuilder wallClock(InstantSource clock) {
    this.wallClock = clock;
    return this;
  }

  /**
   * Receives the reason if the node cannot continue, for example because it was removed. The node
   * then closes itself. By default, the reason is logged.
   */
  public NodeBuilder onHalt(Consumer<Fault> listener) {
    this.onHalt = listener;
    return this;
  }

  /** For Pawl's own secret store, which replaces transactions with its commands. */
  public NodeBuilder catalog(Catalog catalog) {
    this.catalog = catalog;
    return this;
  }

  /** Lets the application serve the HTTP address itself. */
  public NodeBuilder frontend(Frontend.Factory factory) {
    this.frontend = factory;
    return this;
  }

  /** Validates and returns the configuration, without starting anything. */
  public NodeSettings settings() {
    return new NodeSettings(
        required(name, "name"),
        required(data, "data"),
        required(store, "store"),
        required(raft, "listen"),
        required(http, "listen"),
        required(peers, "peers"),
        tls,
        limits,
        backups);
  }

  /**
   * Starts the node, which resumes as a member or looks for a cluster to join.
   *
   * @throws Fault if it cannot start. Everything that it has opened is closed
   */
  public Node start() {
    Build build =
        new Build(
            release, catalog, required(log, "log"), required(kek, "kek"), frontend, wallClock);
    return ResourceStack.ownedBy(closeables -> new Node(build, settings(), onHalt, closeables));
  }

  private static <T> T required(@Nullable T value, String method) {
    checkState(value != null, "Call %s(...) on the builder before starting the node.", method);
    return value;
  }

  private static HostAndPort parse(String text) {
    HostAndPort address = HostAndPort.fromString(text);
    checkArgument(address.hasPort(), "Invalid address '%s'. Use HOST:PORT.", text);
    return address;
  }
}
