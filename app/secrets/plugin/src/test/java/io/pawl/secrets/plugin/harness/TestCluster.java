// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Output;
import io.pawl.core.harness.Background;
import io.pawl.core.harness.Network;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A real cluster whose nodes are indexed from 0. Tests include {@link #SECRET} in the values they
 * write, and {@link #close} asserts that it appears in no file.
 */
public final class TestCluster implements AutoCloseable {
  public static final String SECRET = "s3cret-Vq8x-";

  private static final String OPERATOR = "ops";

  /** How the members run. */
  public enum Kind {
    IN_PROCESS,
    /** In this JVM, with TLS and audit logs. */
    AUDITED,
    PROCESSES,
    /** Child processes that a test can partition with {@link Network}. */
    NETWORK,
    /** Child processes with TLS. */
    TLS
  }

  private final Path directory;
  private final Kind kind;
  private final List<String> jvmOptions;
  private final List<TestNode> nodes = new ArrayList<>();
  private final @Nullable TestCa clientCa;
  private final @Nullable TestCa memberCa;
  private final @Nullable Credentials operator;
  private @Nullable Network network;

  /** Starts one member per storage engine, and waits until all have joined. */
  public TestCluster(Path directory, Kind kind, String... engines) throws IOException {
    this(directory, kind, List.of(), engines);
  }

  /** Like the other constructor, with more options for the JVMs of child processes. */
  public TestCluster(Path directory, Kind kind, List<String> jvmOptions, String... engines)
      throws IOException {
    this(directory, kind, jvmOptions, node -> {}, engines);
  }

  /** Like the other constructors, but configures each initial member before it starts. */
  public TestCluster(
      Path directory,
      Kind kind,
      List<String> jvmOptions,
      Consumer<TestNode> configure,
      String... engines)
      throws IOException {
    this.jvmOptions =
        Stream.concat(Stream.of("-Djava.io.tmpdir=" + directory), jvmOptions.stream()).toList();
    this.directory = directory;
    this.kind = kind;
    boolean hasTls = kind == Kind.TLS || kind == Kind.AUDITED;
    this.clientCa = hasTls ? new TestCa(directory, "ca") : null;
    this.memberCa =
        hasTls
            ? new TestCa(Files.createDirectories(directory.resolve("members")), "ca-of-members")
            : null;
    this.operator =
        clientCa == null || memberCa == null
            ? null
            : Credentials.of(clientCa.issue(OPERATOR).withAuthorities(memberCa.file()));
    for (String engine : engines) {
      add(engine);
    }
    nodes.forEach(configure);
    if (kind == Kind.NETWORK) {
      connectThroughProxies();
    }
    try {
      bootstrap();
    } catch (RuntimeException | Error e) {
      nodes.forEach(TestNode::kill);
      throw e;
    }
  }

  /** Child processes start together, because their JVMs take longer to start than to join. */
  private void bootstrap() {
    IntStream.range(0, size()).filter(i -> node(i).jvmOptions != null).forEach(this::start);
    for (int i = 0; i < size(); i++) {
      if (node(i).jvmOptions == null) {
        start(i);
      }
      if (i == 0) {
        node(i).initializeIfNeeded();
      }
      node(i).awaitReady();
    }
  }

  /** Adds a node without starting it, and returns its index. */
  @CanIgnoreReturnValue
  public int add(String engine) throws IOException {
    return add(engine, "n" + (nodes.size() + 1));
  }

  /**
   * Adds a node with an empty data directory. If it has a member's name, it can join only after
   * {@link #removeMember}.
   */
  public int add(String engine, String name) throws IOException {
    TestNode node =
        new TestNode(
            Files.createDirectories(directory.resolve("n" + (nodes.size() + 1))),
            operator == null ? null : operator.context());
    node.name = name;
    node.engine = engine;
    node.kek = directory.resolve("n1/kek");
    node.auditLog = kind == Kind.IN_PROCESS ? null : node.data.resolveSibling("audit.log");
    node.jvmOptions = kind == Kind.IN_PROCESS || kind == Kind.AUDITED ? null : jvmOptions;
    if (clientCa != null && memberCa != null) {
      node.security =
          new Security(
              memberCa.issueForHost(name).withAuthorities(clientCa.file()),
              memberCa.file(),
              Set.of(OPERATOR, "oscar"),
              false);
    }
    nodes.add(node);
    return nodes.size() - 1;
  }

  /** Puts a {@link Network} between the nodes, none of which may have started. */
  public void connectThroughProxies() throws IOException {
    network =
        new Network(
            directory,
            nodes.stream()
                .map(it -> new Network.Host(it.name, List.of(it.listen.getPort(), it.port())))
                .toList());
    for (int i = 0; i < size(); i++) {
      TestNode node = node(i);
      node.setHost(node.name);
      node.bindHost = "127.0.0.1";
      node.jvmOptions =
          Stream.concat(requireNonNull(node.jvmOptions).stream(), Stream.of(network.jvmOption(i)))
              .toList();
    }
  }

  public int size() {
    return nodes.size();
  }

  public TestNode node(int i) {
    return nodes.get(i);
  }

  public TestHttpClient member(int i) {
    return nodes.get(i).http();
  }

  /** Returns an operator's client that has no connection yet. */
  public TestHttpClient newClient(int i) {
    return new TestHttpClient(nodes.get(i).port(), operator == null ? null : operator.context());
  }

  /** Starts a node. If its data directory is empty, it joins through the running nodes. */
  public void start(int i) {
    nodes.get(i).join =
        nodes.stream()
            .filter(node -> node.isRunning() || node == nodes.get(i))
            .map(TestNode::httpAddress)
            .toList();
    nodes.get(i).launch();
  }

  public void stop(int i) {
    nodes.get(i).stop();
  }

  /** Stops the nodes in parallel. */
  public void stopAll() {
    Background.forEach(nodes, TestNode::stop);
  }

  public void kill(int i) {
    nodes.get(i).kill();
  }

  /** Removes the member with a node's name, as an operator does after the loss of its disk. */
  public void removeMember(int i) {
    try (PawlClient pawl = client(0)) {
      pawl.cluster().removeMember(node(i).name);
    }
  }

  /** Moves the cluster from one KEK to another, as docs/guides/kek.md describes. */
  public void replaceKek(KekLocation old, IntFunction<KekLocation> next) {
    restartWith(i -> new KekLocation.Replacing(next.apply(i), old));
    Output replaced = Output.of("kek", "replace", "--addr", member(0).url(), Output.UNTIL_DEADLINE);
    assertThat(replaced.out()).as(replaced.err()).startsWith("rewrapped: ");
    restartWith(next);
  }

  private void restartWith(IntFunction<KekLocation> kek) {
    stopAll();
    for (int i = 0; i < size(); i++) {
      node(i).kekSource = kek.apply(i);
      start(i);
    }
    awaitReady();
  }

  public void awaitReady() {
    nodes.forEach(TestNode::awaitReady);
  }

  /** Waits until exactly these nodes are members. */
  public void awaitMembers(Integer... expected) {
    List<String> names = Stream.of(expected).map(i -> nodes.get(i).name).sorted().toList();
    for (int i : expected) {
      nodes.get(i).awaitReady();
    }
    Deadline.await(
        () -> "the members are " + names,
        () ->
            Stream.of(expected)
                .allMatch(
                    i ->
                        member(i).members().stream()
                            .map(MemberApi.MemberReport::name)
                            .sorted()
                            .toList()
                            .equals(names)));
  }

  /** Waits until all running members agree on a leader, and returns its index. */
  public int leader() {
    List<String> leaders = new ArrayList<>();
    Deadline.await(
        () -> "all members agree on a leader: " + leaders,
        () -> {
          leaders.clear();
          nodes.stream()
              .filter(TestNode::isRunning)
              .map(
                  node ->
                      node.http()
                          .statusIfAvailable()
                          .flatMap(MemberApi.MemberReport::leader)
                          .orElse(""))
              .distinct()
              .forEach(leaders::add);
          return leaders.size() == 1 && !leaders.get(0).isEmpty();
        });
    return IntStream.range(0, size())
        .filter(i -> nodes.get(i).isRunning() && nodes.get(i).name.equals(leaders.get(0)))
        .findFirst()
        .orElseThrow();
  }

  /** Returns a client that tries the given member first and retries until the deadline. */
  public PawlClient client(int first) {
    String urls = urls(first);
    return PawlClient.connect(
        Optional.ofNullable(operator)
            .map(credentials -> ClientSettings.of(urls, credentials.context()))
            .orElseGet(() -> ClientSettings.of(urls))
            .withTimeout(Deadline.TIMEOUT));
  }

  /** Returns a client of a TLS cluster that has only a token, and the default timeout. */
  public PawlClient client(int first, String token) {
    SSLContext trust = Credentials.trusting(memberCa().file());
    return PawlClient.connect(ClientSettings.of(urls(first), trust).withToken(token));
  }

  private String urls(int first) {
    return IntStream.range(0, size())
        .mapToObj(i -> member((first + i) % size()).url())
        .collect(joining(","));
  }

  public Network network() {
    return requireNonNull(network);
  }

  public TestCa clientCa() {
    return requireNonNull(clientCa);
  }

  public TestCa memberCa() {
    return requireNonNull(memberCa);
  }

  @Override
  public void close() throws IOException {
    nodes.forEach(TestNode::kill);
    stopAll();
    if (network != null) {
      network.close();
    }
    assertThat(TestDirectories.filesContaining(SECRET, directory)).isEmpty();
  }
}
