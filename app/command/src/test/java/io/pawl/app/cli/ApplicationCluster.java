// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.QuickRecovery;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An application's nodes in this JVM, with TLS, and an operator who runs commands against them.
public final class ApplicationCluster implements AutoCloseable {
  final Path kek;
  final TestCa ca;
  final TlsFiles operator;

  /// The addresses that a command tries first.
  final List<String> addressesBeforeNode0 = new ArrayList<>();

  private final Path home;
  private final List<String> raft;
  private final List<String> http;
  private final List<String> peers;
  private final List<TlsFiles> certificates;
  private final Map<Integer, Node> running = new HashMap<>();

  String database;

  /// Creates the database with the command line, and starts no node.
  public ApplicationCluster(Path home, int size) {
    this.home = home;
    this.kek = home.resolve("kek");
    KekSource.generate(kek);
    this.ca = new TestCa(home, "members");
    this.operator = ca.issueForOperator("alice");
    this.raft = new ArrayList<>(addresses(size));
    this.http = new ArrayList<>(addresses(size));
    this.peers = List.copyOf(http);
    this.certificates = IntStream.range(0, size).mapToObj(n -> ca.issueForServer("n" + n)).toList();
    this.database =
        databaseIn(
            Output.of(
                "database",
                "create",
                "--node=n0",
                "--data=" + data(0),
                "--store=mvstore",
                "--kek=" + kek));
  }

  private static List<String> addresses(int count) {
    return Stream.generate(() -> "127.0.0.1:" + PortRange.OF_THIS_JVM.next()).limit(count).toList();
  }

  static String databaseIn(Output output) {
    Matcher id = Pattern.compile("Database ID: (\\w{16})").matcher(output.out());
    assertThat(id.find()).as("%s", output).isTrue();
    return id.group(1);
  }

  /// Returns a builder that has everything but TLS.
  NodeBuilder unprotected(int node) {
    return QuickRecovery.builder()
        .store("mvstore")
        .name("n" + node)
        .data(data(node))
        .kek(KekSource.file(kek))
        .database(database)
        .diskReserve(0)
        .listen(raft.get(node), http.get(node))
        .peers(peers.toArray(String[]::new));
  }

  public NodeBuilder builder(int node) {
    TlsFiles own = certificates.get(node);
    return unprotected(node).tls(own.certificate(), own.key(), ca.file());
  }

  /// Restarts all nodes, and waits until each is ready.
  public void startAll(IntFunction<NodeBuilder> builders) {
    close();
    IntStream.range(0, http.size()).forEach(n -> running.put(n, builders.apply(n).start()));
    running.values().forEach(node -> node.awaitReady(Deadline.TIMEOUT));
  }

  public Node node(int node) {
    return requireNonNull(running.get(node));
  }

  void start(int node) {
    running.put(node, builder(node).start());
  }

  /// Starts a node like a pod with a new IP address, which is in nobody's list of peers.
  void startAtNewAddresses(int node) {
    List<String> free = addresses(2);
    raft.set(node, free.get(0));
    http.set(node, free.get(1));
    start(node);
  }

  void stop(int node) {
    requireNonNull(running.remove(node)).close();
  }

  Path data(int node) {
    return home.resolve("n" + node);
  }

  String http(int node) {
    return http.get(node);
  }

  /// Runs a command as the operator, against node 0.
  public Output run(String... command) {
    return runAs(operator, command);
  }

  /// Runs a command as the operator, with the address of every node.
  Output runOnAll(String... command) {
    return runOn(http, operator, command);
  }

  Output runAs(TlsFiles identity, String... command) {
    return runOn(List.of(http(0)), identity, command);
  }

  private Output runOn(List<String> nodes, TlsFiles identity, String... command) {
    String addresses =
        Stream.concat(addressesBeforeNode0.stream(), nodes.stream())
            .map("https://"::concat)
            .collect(joining(","));
    Stream<String> connection =
        Stream.of(
            Output.UNTIL_DEADLINE,
            "--addr=" + addresses,
            "--tls-ca=" + ca.file(),
            "--tls-cert=" + identity.certificate(),
            "--tls-key=" + identity.key());
    return Output.of(Stream.concat(Stream.of(command), connection).toArray(String[]::new));
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }
}
