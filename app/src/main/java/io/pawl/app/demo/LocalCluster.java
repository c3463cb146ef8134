// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Stopwatch;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.app.api.ClusterApi;
import io.pawl.app.client.PawlClient;
import io.pawl.app.kek.KekSource;
import io.pawl.app.node.Address;
import io.pawl.app.node.Node;
import io.pawl.app.node.NodeSettings;
import io.pawl.app.node.NodeSettings.Limits;
import io.pawl.app.node.NodeSettings.Security;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.writer.NodeName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A temporary cluster in this process, on loopback and without TLS. Closing it deletes its data.
 */
public final class LocalCluster implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path home;
  private final Consumer<Fault> halt;
  private final Map<String, NodeSettings> nodes = new LinkedHashMap<>();
  private final Map<String, Node> running = new ConcurrentHashMap<>();

  /**
   * Configures the nodes without starting them.
   *
   * @param engines the storage engine of each node, by name
   * @param port the first node's client port, or 0 for any free port
   * @param halt called if a node halts
   */
  public LocalCluster(Map<String, String> engines, int port, Consumer<Fault> halt)
      throws IOException {
    this.home = Files.createTempDirectory("pawl-");
    this.halt = halt;
    new KekSource.InFile(kek()).generate();
    List<HostAndPort> addresses =
        freePorts(2 * engines.size()).stream()
            .map(free -> HostAndPort.fromParts(HOST, free))
            .collect(Collectors.toCollection(ArrayList::new));
    HostAndPort first = port == 0 ? addresses.remove(0) : HostAndPort.fromParts(HOST, port);
    engines.forEach(
        (name, engine) ->
            nodes.put(
                name,
                new NodeSettings(
                    new NodeName(name),
                    home.resolve(name),
                    engine,
                    Address.of(addresses.remove(0)),
                    Address.of(nodes.isEmpty() ? first : addresses.remove(0)),
                    List.of(first),
                    new KekSource.InFile(kek()),
                    Security.LOCAL,
                    Limits.DEFAULT,
                    null,
                    /* backups= */ null)));
  }

  /** Keeps every socket open until the end, so that the ports are distinct. */
  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int n = 0; n < count; n++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return new ArrayList<>(sockets.stream().map(ServerSocket::getLocalPort).toList());
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }

  /** Starts all nodes. The first one initializes a cluster, and the others join it. */
  public void start() {
    nodes.keySet().forEach(this::start);
    try (PawlClient pawl = connect()) {
      var unused = pawl.cluster().init();
    }
    awaitConvergence();
  }

  /** Waits until every node is a member and has applied the same entries. */
  void awaitConvergence() {
    await(client -> client.cluster().members(), this::hasConverged);
  }

  void awaitReencryption() {
    await(PawlClient::keys, keys -> keys.leftToReencrypt() == 0);
  }

  private <T> void await(Function<PawlClient, T> query, Predicate<T> isDone) {
    try (PawlClient client = connect()) {
      Stopwatch elapsed = Stopwatch.createStarted();
      for (T status = query.apply(client); !isDone.test(status); status = query.apply(client)) {
        checkState(elapsed.elapsed().compareTo(TIMEOUT) < 0, "Timed out at: %s", status);
        Uninterruptibles.sleepUninterruptibly(PAUSE);
      }
    }
  }

  private boolean hasConverged(List<ClusterApi.Member> members) {
    return members.stream().filter(ClusterApi.Member::isLeaderOrFollower).count() == nodes.size()
        && members.stream().map(ClusterApi.Member::applied).distinct().count() == 1;
  }

  public void start(String name) {
    running.put(name, Node.start(settings(name), halt));
  }

  /** Starts a node on another storage engine, which rebuilds its store from the log. */
  void start(String name, String engine) {
    NodeSettings old = settings(name);
    nodes.put(
        name,
        new NodeSettings(
            old.name(),
            old.data(),
            engine,
            old.listen(),
            old.http(),
            old.join(),
            old.kek(),
            old.security(),
            old.limits(),
            old.auditLog(),
            /* backups= */ null));
    start(name);
  }

  private NodeSettings settings(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  public void stop(String name) {
    Objects.requireNonNull(running.remove(name)).close();
  }

  /** Stops all nodes in parallel, because each waits for its open connections. */
  void stop() {
    running.keySet().parallelStream().forEach(this::stop);
  }

  /** The URLs of all nodes, for {@code PAWL_ADDR}. */
  public String addresses() {
    return nodes.values().stream()
        .map(node -> "http://" + node.http().advertised())
        .collect(Collectors.joining(","));
  }

  PawlClient connect() {
    return PawlClient.connect(addresses());
  }

  /** Connects to one node only. */
  PawlClient connect(String name) {
    return PawlClient.connect("http://" + settings(name).http().advertised());
  }

  /** The directory that contains the KEK and every node's data. */
  Path home() {
    return home;
  }

  public Path kek() {
    return home.resolve("kek");
  }

  /** Stops all nodes and deletes their data. */
  @Override
  public void close() throws IOException {
    stop();
    MoreFiles.deleteRecursively(home, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
