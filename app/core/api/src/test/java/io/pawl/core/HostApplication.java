// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Sets;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// An application that embeds nodes, and checks that they leave its JVM as they found it.
final class HostApplication {
  static final String OUTAGE = "Restarting a member.";
  static final String REMOVAL = "Removing a member.";
  static final String SUCCESS = "The JVM is as it was.";

  /// The only change that the guide allows.
  private static final String PROPERTY_OF_RATIS =
      "property org.apache.ratis.thirdparty.io.netty.allocator.useCacheForAllThreads=false";

  private static final int SEQUENTIAL_CALLS = 1000;
  private static final int BURST_CALLS = 200;
  private static final int MAX_STANDALONE_THREADS = 45;

  /// Enough to fill the pools for functions and callbacks.
  private static final int WARM_UP_WRITES = 100;

  private static final int PACED_WRITES = 20;

  /// Longer than the shared threads stay once no node is open.
  private static final Duration PAUSE = Duration.ofMillis(150);

  enum Scenario {
    FAILED_STARTS,
    LIGHT_LOAD,
    BURST,
    CLUSTER
  }

  private final Path home;
  private final Path log;
  private final KekSource kek;

  private HostApplication(Path home) {
    this.home = home;
    this.log = home.resolve("output");
    this.kek = KekSource.generate(home.resolve("kek"));
  }

  /// Takes a scenario, a directory, and the time that threads may take to exit.
  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    try {
      run(Scenario.valueOf(args[0]), Path.of(args[1]), Duration.parse(args[2]));
    } catch (RuntimeException | AssertionError e) {
      e.printStackTrace();
      // A thread that was left behind could keep the JVM running.
      System.exit(1);
    }
    System.out.println(SUCCESS);
  }

  private static void run(Scenario scenario, Path home, Duration grace)
      throws IOException, ReflectiveOperationException {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    LoggerFactory.getLogger(HostApplication.class).info("Starting.");
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> e.printStackTrace());
    Set<String> settings = JvmState.settings();
    Set<Thread> threads = JvmState.threads();

    HostApplication host = new HostApplication(home);
    switch (scenario) {
      case FAILED_STARTS -> host.failToStartUnderAnAllowlist();
      case LIGHT_LOAD -> host.countThreadsUnderLightLoad();
      case BURST -> host.countThreadsAroundABurst();
      case CLUSTER -> host.runCluster();
    }

    Stopwatch sinceClose = Stopwatch.createStarted();
    Deadline.await(
        () -> threads.containsAll(JvmState.threads()) || sinceClose.elapsed().compareTo(grace) > 0);
    System.out.println("Waited %s for threads to exit.".formatted(sinceClose));
    assertThat(Sets.difference(JvmState.threads(), threads)).as("new threads").isEmpty();
    // The burst runs on a standalone node, which never loads Ratis' transport.
    Set<String> changes = scenario == Scenario.BURST ? Set.of() : Set.of(PROPERTY_OF_RATIS);
    assertThat(Sets.symmetricDifference(JvmState.settings(), settings)).isEqualTo(changes);
  }

  /// Ratis would exit the JVM if it cannot bind its port. A standalone node runs first.
  private void failToStartUnderAnAllowlist() throws IOException, ClassNotFoundException {
    AtomicInteger streams = installPolicy("java.util.ArrayList;java.lang.Object;!*");
    NodeBuilder alone = Node.builder().data(home.resolve("standalone")).store("mvstore").kek(kek);
    try (Node standalone = alone.database(alone.create()).start()) {
      join(Ledger.put(standalone.database(), "key", "value"));
      assertThat(JvmState.tcpSockets()).as("sockets of a standalone node").isEmpty();
    }
    try (Nodes nodes = newDatabase(1)) {
      NodeBuilder builder = nodes.builder(0).kek(kek);
      nodes.start(0, builder).awaitReady(TIMEOUT);
      join(Ledger.put(nodes.database(0), "key", "value"));
      if (OS.LINUX.isCurrentOs()) {
        assertThat(JvmState.tcpSockets()).as("sockets of a member").isNotEmpty();
      }
      nodes.stop(0);

      for (String address : List.of(nodes.raft(0), nodes.http(0))) {
        int port = HostAndPort.fromString(address).getPort();
        try (ServerSocket occupant = new ServerSocket()) {
          occupant.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
          assertThatThrownBy(builder::start).hasMessageContaining("ADDRESS_UNAVAILABLE");
        }
      }
      Path foreignLog =
          Files.createDirectory(logOf(nodes.data(0)).resolveSibling(UUID.randomUUID().toString()));
      assertThatThrownBy(builder::start).hasMessageContaining("STATE_MISMATCH");
      Files.delete(foreignLog);

      builder.kek(KekSource.generate(home.resolve("other-kek")));
      assertThatThrownBy(builder::start).hasMessageContaining("KEK");
    }
    assertPolicyAllowsOnlyTheList(streams);
  }

  /// A node that keeps starting threads would fail as soon as the process is short of them.
  private void countThreadsUnderLightLoad() {
    try (Nodes nodes = newDatabase(2)) {
      nodes.startAll(n -> nodes.builder(n).kek(kek));
      Runnable write = () -> join(Ledger.put(nodes.database(0), "key", "value"));
      for (int i = 0; i < WARM_UP_WRITES; i++) {
        write.run();
      }
      ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
      Set<Thread> before = JvmState.threads();
      long startedBefore = jvm.getTotalStartedThreadCount();

      for (int i = 0; i < PACED_WRITES; i++) {
        Uninterruptibles.sleepUninterruptibly(PAUSE);
        write.run();
      }

      // A pool may still grow, but then it keeps its new threads.
      long started = jvm.getTotalStartedThreadCount() - startedBefore;
      int kept = Sets.difference(JvmState.threads(), before).size();
      assertThat(started - kept).as("short-lived threads").isLessThan(PACED_WRITES / 4);
    }
  }

  /// The limit includes the JVM's own threads.
  private void countThreadsAroundABurst() {
    NodeBuilder builder = Node.builder().data(home.resolve("standalone")).store("mvstore").kek(kek);
    try (Node node = builder.database(builder.create()).start()) {
      node.database().watch(view -> true, any -> {});
      for (int i = 0; i < SEQUENTIAL_CALLS; i++) {
        join(Ledger.put(node.database(), "key", "value"));
      }
      assertThat(JvmState.threads()).hasSizeLessThanOrEqualTo(MAX_STANDALONE_THREADS);

      Phaser allRunning = new Phaser(BURST_CALLS);
      Stream.generate(
              () -> node.database().async().read(view -> allRunning.arriveAndAwaitAdvance()))
          .limit(BURST_CALLS)
          .toList()
          .forEach(Deadline::join);
      assertThat(JvmState.threads()).hasSizeGreaterThan(BURST_CALLS);

      Deadline.await(() -> JvmState.threads().size() <= MAX_STANDALONE_THREADS);
    }
  }

  private Nodes newDatabase(int size) {
    Nodes nodes = new Nodes(home, size);
    nodes.expect(nodes.builderWithoutId(0).kek(kek).create());
    return nodes;
  }

  private static Path logOf(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      return files
          .filter(file -> file.endsWith("current"))
          .findFirst()
          .map(Path::getParent)
          .orElseThrow();
    }
  }

  /// Three members with TLS and both engines. One is restarted, and later halts.
  private void runCluster() throws IOException, ClassNotFoundException {
    TestCa ca = new TestCa(home, "members");
    List<TlsFiles> tls = IntStream.range(0, 3).mapToObj(n -> ca.issueForServer("n" + n)).toList();
    try (Nodes nodes = newDatabase(3)) {
      IntFunction<NodeBuilder> builders = n -> nodes.builderWithTls(n, tls.get(n), ca).kek(kek);
      nodes.startAll(builders);
      Database database = nodes.database(0);
      AtomicInteger streams = installPolicy("!java.util.HashMap");

      System.out.println(OUTAGE);
      nodes.stop(2);
      join(Ledger.put(database, "key", "value"));
      awaitLogLine("is unreachable");
      nodes.start(2, builders.apply(2)).awaitReady(TIMEOUT);
      awaitLogLine("is reachable again");
      assertThat(join(Ledger.get(nodes.database(2), "key"))).contains("value");
      System.out.println(REMOVAL);

      String id =
          database.members().stream()
              .map(Member::id)
              .filter(it -> it.startsWith("n2"))
              .findFirst()
              .orElseThrow();
      database.removeMember(id);
      awaitLogLine("MEMBER_REMOVED");
      join(Ledger.put(nodes.database(1), "key", "another value"));

      assertPolicyAllowsOnlyTheList(streams);
    }
  }

  private void awaitLogLine(String text) {
    Deadline.await(() -> "the log contains " + text, () -> contentOf(log.toFile()).contains(text));
  }

  /// Sets the JVM's filter, and a filter factory that counts the object streams.
  private static AtomicInteger installPolicy(String pattern) {
    AtomicInteger streams = new AtomicInteger();
    ObjectInputFilter.Config.setSerialFilter(ObjectInputFilter.Config.createFilter(pattern));
    ObjectInputFilter.Config.setSerialFilterFactory((current, requested) -> {
      streams.incrementAndGet();
      return requested;
    });
    return streams;
  }

  private static void assertPolicyAllowsOnlyTheList(AtomicInteger streams)
      throws IOException, ClassNotFoundException {
    assertThat(streams).as("object streams of the nodes").hasValue(0);
    assertThat(copyOf(new ArrayList<String>())).isEqualTo(List.of());
    assertThatThrownBy(() -> copyOf(new HashMap<String, String>()))
        .isInstanceOf(InvalidClassException.class);
    assertThat(streams).hasValue(2);
  }

  private static Object copyOf(Object object) throws IOException, ClassNotFoundException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(object);
    }
    return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
  }
}
