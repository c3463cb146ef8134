// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.demo;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Stopwatch;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.support.ResourceStack;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.SecretStore;
import io.pawl.secrets.plugin.Security;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
  private final Map<String, String> engines;
  private final HostAndPort first;
  private final Map<String, Addresses> nodes = new LinkedHashMap<>();
  private final Map<String, RunningNode> running = new ConcurrentHashMap<>();

  private record Addresses(HostAndPort listen, HostAndPort http) {}

  /**
   * Configures the nodes without starting them.
   *
   * @param engines the storage engine of each node, by name
   * @param port the first node's client port, or 0 for any free port
   * @param halt called if a node halts
   */
  public LocalCluster(Map<String, String> engines, int port, Consumer<Fault> halt)
      throws IOException {
    this.home = createHome();
    this.halt = halt;
    this.engines = new HashMap<>(engines);
    new KekLocation.InFile(kek()).generate();
    Iterator<HostAndPort> free = freeAddresses(2 * engines.size()).iterator();
    this.first = port == 0 ? free.next() : HostAndPort.fromParts(HOST, port);
    for (String name : engines.keySet()) {
      nodes.put(name, new Addresses(free.next(), nodes.isEmpty() ? first : free.next()));
    }
  }

  private static Path createHome() {
    try {
      return Files.createTempDirectory("pawl-");
    } catch (IOException e) {
      throw StoreError.DIRECTORY_UNWRITABLE.fault(
          e,
          "Cannot create a data directory in the temporary directory %s: %s."
              + " PAWL_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY selects another.",
          System.getProperty("java.io.tmpdir"),
          e);
    }
  }

  /** Keeps every socket open until the end, so that the ports are distinct. */
  private static List<HostAndPort> freeAddresses(int count) throws IOException {
    List<HostAndPort> addresses = new ArrayList<>();
    try (ResourceStack sockets = new ResourceStack()) {
      for (int n = 0; n < count; n++) {
        ServerSocket socket = sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        addresses.add(HostAndPort.fromParts(HOST, socket.getLocalPort()));
      }
    }
    return addresses;
  }

  /** Starts all nodes. The first one initializes a cluster, and the others join it. */
  public void start() {
    nodes.keySet().forEach(this::start);
    try (PawlClient pawl = connect()) {
      var unused = pawl.cluster().init();
    }
    awaitConvergence();
  }

  /** Waits until every node is a member and has applied the same entries, and returns them. */
  @CanIgnoreReturnValue
  List<MemberApi.MemberReport> awaitConvergence() {
    return await(client -> client.cluster().members(), this::hasConverged);
  }

  String awaitLeader() {
    return awaitLeaderOtherThan("");
  }

  String awaitLeaderOtherThan(String former) {
    return await(
        client -> client.cluster().status().leader().orElse(former), name -> !name.equals(former));
  }

  void awaitReencryption() {
    await(PawlClient::keys, keys -> keys.leftToReencrypt() == 0);
  }

  @CanIgnoreReturnValue
  private <T> T await(Function<PawlClient, T> query, Predicate<T> isDone) {
    try (PawlClient client = connect()) {
      Stopwatch elapsed = Stopwatch.createStarted();
      T status = query.apply(client);
      while (!isDone.test(status)) {
        checkState(elapsed.elapsed().compareTo(TIMEOUT) < 0, "Timed out at: %s", status);
        Uninterruptibles.sleepUninterruptibly(PAUSE);
        status = query.apply(client);
      }
      return status;
    }
  }

  private boolean hasConverged(List<MemberApi.MemberReport> members) {
    return members.stream().filter(MemberApi.MemberReport::isLeaderOrFollower).count()
            == nodes.size()
        && members.stream().map(MemberApi.MemberReport::applied).distinct().count() == 1;
  }

  public synchronized void start(String name) {
    checkState(Files.exists(home), "The cluster has been closed.");
    Addresses addresses = Objects.requireNonNull(nodes.get(name));
    NodeSettings settings =
        new NodeSettings(
            new NodeName(name),
            home.resolve(name),
            /* database= */ Optional.empty(),
            Engines.named(Objects.requireNonNull(engines.get(name))),
            Address.of(addresses.listen()),
            Address.of(addresses.http()),
            List.of(first),
            /* tls= */ null,
            Limits.DEFAULT,
            /* backups= */ null);
    SecretStore secrets =
        new SecretStore(new KekLocation.InFile(kek()), Security.LOCAL, /* auditLog= */ null);
    running.put(name, secrets.start(settings, InstantSource.system(), halt));
  }

  /** Starts a node on another storage engine, which rebuilds its store from the log. */
  void start(String name, String engine) {
    engines.put(name, engine);
    start(name);
  }

  public synchronized void stop(String name) {
    Objects.requireNonNull(running.remove(name)).close();
  }

  /** Stops all nodes in parallel, because each waits for its open connections. */
  synchronized void stop() {
    running.values().parallelStream().forEach(RunningNode::close);
    running.clear();
  }

  /** The URLs of all nodes, for {@code PAWL_ADDR}. */
  public String addresses() {
    return nodes.values().stream()
        .map(node -> "http://" + node.http())
        .collect(Collectors.joining(","));
  }

  PawlClient connect() {
    return PawlClient.connect(addresses());
  }

  /** Connects to one node only. */
  PawlClient connect(String name) {
    return PawlClient.connect("http://" + Objects.requireNonNull(nodes.get(name)).http());
  }

  /** The directory that contains the KEK and every node's data. */
  Path home() {
    return home;
  }

  public Path kek() {
    return home.resolve("kek");
  }

  /** Stops all nodes and deletes their data. A shutdown hook may call this too. */
  @Override
  public synchronized void close() throws IOException {
    stop();
    if (Files.exists(home)) {
      MoreFiles.deleteRecursively(home, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
