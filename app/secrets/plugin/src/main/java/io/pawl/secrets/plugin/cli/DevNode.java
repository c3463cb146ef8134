// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.net.HostAndPort;
import io.pawl.app.TemporaryHome;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.NodeName;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.SecretStore;
import io.pawl.secrets.plugin.Security;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A temporary secret store of one node, in this process, on loopback and without TLS. Closing it
 * deletes its data.
 */
final class DevNode implements AutoCloseable {
  private static final String NAME = "dev";
  private static final String HOST = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final HostAndPort raft;
  private final HostAndPort http;
  private final TemporaryHome home;
  private @Nullable RunningNode running;

  /**
   * Configures the node without starting it.
   *
   * @param port the port of the client API, or 0 for any free port
   */
  DevNode(int port) throws IOException {
    // Both sockets are open at once, so that the ports are distinct.
    try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      this.raft = HostAndPort.fromParts(HOST, first.getLocalPort());
      this.http = HostAndPort.fromParts(HOST, port == 0 ? second.getLocalPort() : port);
    }
    this.home = TemporaryHome.create();
  }

  /** Starts the node, initializes its cluster, and waits until it is ready. */
  void start(Consumer<Fault> onHalt) {
    RunningNode node = launch(onHalt);
    try (PawlClient pawl = PawlClient.connect(url())) {
      var unused = pawl.cluster().init();
    }
    node.awaitReady(TIMEOUT);
  }

  private synchronized RunningNode launch(Consumer<Fault> onHalt) {
    checkState(home.exists(), "The node has been closed.");
    KekLocation.InFile kek = new KekLocation.InFile(home.kek());
    kek.generate();
    NodeSettings settings =
        new NodeSettings(
            new NodeName(NAME),
            home.data(NAME),
            /* database= */ Optional.empty(),
            Engines.named("mvstore"),
            Address.of(raft),
            Address.of(http),
            List.of(http),
            /* tls= */ null,
            NodeSettings.Limits.DEFAULT,
            /* backups= */ null);
    SecretStore secrets = new SecretStore(kek, Security.LOCAL, /* auditLog= */ null);
    running = secrets.start(settings, InstantSource.system(), onHalt);
    return running;
  }

  /** The URL of the client API, for {@code PAWL_ADDR}. */
  String url() {
    return "http://" + http;
  }

  /** Stops the node and deletes its data. A shutdown hook may call this too. */
  @Override
  public synchronized void close() throws IOException {
    if (running != null) {
      running.close();
    }
    home.close();
  }
}
