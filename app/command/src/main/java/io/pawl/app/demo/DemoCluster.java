// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableMap;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Three nodes of an application, in this process and on loopback. They keep their data in a
/// temporary directory, which closing the cluster deletes.
///
/// A shutdown hook may close the cluster at any time. The methods that create files, or start or
/// stop nodes, are therefore synchronized.
final class DemoCluster implements Closeable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final ImmutableMap<String, String> INITIAL_ENGINES =
      ImmutableMap.of("n1", "rocksdb", "n2", "mvstore", "n3", "rocksdb");

  private static final long CACHE_BYTES = 16 << 20;

  private final Map<String, Addresses> addresses = freeAddresses();
  private final TemporaryHome home = TemporaryHome.create();
  private final DemoCertificates certificates = new DemoCertificates(home.path().resolve("certs"));
  private final Map<String, NodeBuilder> builders = new LinkedHashMap<>();
  private final Map<String, Node> running = new ConcurrentHashMap<>();

  private record Addresses(String raft, String http) {}

  /// Configures the nodes without starting them.
  DemoCluster() throws IOException {
    KekSource.generate(home.kek());
    String[] peers = addresses.values().stream().map(Addresses::http).toArray(String[]::new);
    addresses.forEach((name, own) ->
        builders.put(
            name,
            Node.builder()
                .name(name)
                .data(home.data(name))
                .kek(KekSource.file(home.kek()))
                .store(requireNonNull(INITIAL_ENGINES.get(name)))
                .maxCacheSize(CACHE_BYTES) // The nodes share one heap.
                .listen(own.raft(), own.http())
                .peers(peers)
                .tls(certificates.certificate(name), certificates.key(name), certificates.ca())));
  }

  /// Creates a database on n1, and waits until the other nodes have joined it.
  void createAndStart() throws IOException {
    createDatabase();
    startAll();
  }

  /// Starts all nodes, which must be stopped, and waits until they are ready.
  void startAll() {
    names().forEach(this::launch);
    names().forEach(name -> node(name).awaitReady(TIMEOUT));
  }

  private synchronized void createDatabase() throws IOException {
    requireOpen();
    certificates.generate(names());
    String id = builder("n1").create();
    builders.values().forEach(builder -> builder.database(id));
  }

  /// Starts a node that has been stopped, and waits until it is ready.
  void start(String name) {
    launch(name);
    node(name).awaitReady(TIMEOUT);
  }

  /// Starts a node on another storage engine, which rebuilds its store from the log.
  void startOnEngine(String name, String engine) {
    builder(name).store(engine);
    start(name);
  }

  private synchronized void launch(String name) {
    requireOpen();
    running.put(name, builder(name).start());
  }

  synchronized void stop(String name) {
    requireNonNull(running.remove(name)).close();
  }

  /// Stops all nodes in parallel, because each waits for its open connections.
  synchronized void stopAll() {
    running.values().parallelStream().forEach(Node::close);
    running.clear();
  }

  List<String> names() {
    return INITIAL_ENGINES.keySet().asList();
  }

  /// Returns a running node.
  Node node(String name) {
    return requireNonNull(running.get(name));
  }

  /// The URLs of all nodes, for `--addr`.
  String urls() {
    return addresses.values().stream().map(node -> "https://" + node.http()).collect(joining(","));
  }

  DemoCertificates certificates() {
    return certificates;
  }

  TemporaryHome home() {
    return home;
  }

  /// Stops all nodes and deletes their data.
  @Override
  public synchronized void close() throws IOException {
    stopAll();
    home.close();
  }

  private void requireOpen() {
    checkState(home.exists(), "The cluster has been closed.");
  }

  private NodeBuilder builder(String name) {
    return requireNonNull(builders.get(name));
  }

  private static Map<String, Addresses> freeAddresses() throws IOException {
    Iterator<Integer> ports = FreePorts.find(2 * INITIAL_ENGINES.size()).iterator();
    Map<String, Addresses> addresses = new LinkedHashMap<>();
    for (String name : INITIAL_ENGINES.keySet()) {
      addresses.put(name, new Addresses("127.0.0.1:" + ports.next(), "127.0.0.1:" + ports.next()));
    }
    return addresses;
  }
}
