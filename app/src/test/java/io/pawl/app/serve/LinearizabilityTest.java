// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static io.pawl.app.serve.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.PawlClient;
import io.pawl.app.client.PawlClient.Value;
import io.pawl.app.serve.CounterHistory.Outcome;
import io.pawl.app.serve.TestCluster.Kind;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.value.ValueChange.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Clients read and write through every member while leaders and followers fail. No write is lost or
 * applied twice, and no read is stale.
 */
@Tag("faults")
final class LinearizabilityTest {

  private static final int STALE_READ_ATTEMPTS = 20;

  /** The number of increments that a test waits for before and during each failure. */
  private static final int MIN_INCREMENTS = 20;

  private static final String COUNTER = "counter";
  private static final Executor THREADS = task -> new Thread(task, "client").start();

  @TempDir Path directory;
  private final CounterHistory history = new CounterHistory();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private volatile boolean stopped;
  private final AtomicInteger phase = new AtomicInteger();

  private enum Failure {
    PARTITIONED,
    KILLED,
    SUSPENDED,
    /** One-way partition: the member's outbound traffic stalls. */
    OUTBOUND_BLOCKED,
    /** One-way partition: the member's inbound traffic stalls. */
    INBOUND_BLOCKED,
    STOPPED,
    /** All members are killed at once. */
    ALL_KILLED;

    boolean needsNetwork() {
      return this == PARTITIONED || this == OUTBOUND_BLOCKED || this == INBOUND_BLOCKED;
    }
  }

  private record Step(Failure failure, boolean targetsLeader) {}

  @ParameterizedTest
  @EnumSource(names = {"NETWORK", "TLS"})
  void the_history_is_linearizable_while_leaders_and_followers_fail(Kind kind) throws Exception {
    List<Step> steps =
        Stream.of(Failure.values())
            .filter(failure -> kind == Kind.NETWORK || !failure.needsNetwork())
            .flatMap(failure -> Stream.of(new Step(failure, true), new Step(failure, false)))
            .toList();
    try (TestCluster cluster = new TestCluster(directory, kind, "rocksdb", "mvstore", "rocksdb")) {
      PawlClient reader = cluster.client(0);
      var unused = reader.put(COUNTER, SECRET + 0).orThrow();
      for (int i = 0; i < cluster.size(); i++) {
        int member = i;
        clients.add(CompletableFuture.runAsync(() -> runClient(cluster, member), THREADS));
        clients.add(CompletableFuture.runAsync(() -> keepReading(cluster.member(member)), THREADS));
      }
      for (Step step : steps) {
        inject(cluster, kind, step);
        assertThat(reader.rotateKey(Purpose.STORAGE).key()).isPositive();
      }
      stopped = true;
      clients.forEach(CompletableFuture::join);
      assertThat(history.findViolation(parseCounter(reader.get(COUNTER).orElseThrow().text())))
          .isEmpty();
    } finally {
      stopped = true;
    }
  }

  /** Reads from one member without failing over. */
  private void keepReading(TestHttpClient member) {
    while (!stopped) {
      long from = System.nanoTime();
      try {
        String body = member.get("/v1/values/" + COUNTER).body();
        if (body.startsWith(SECRET)) {
          history.add(Outcome.READ, parseCounter(body), from, System.nanoTime());
        }
      } catch (UncheckedIOException down) {
        // Expected while the member is down.
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  /** Clients fail over and stay there, so each phase uses a new one to return to the member. */
  private void runClient(TestCluster cluster, int member) {
    String ownName = "own/" + member;
    PawlClient client = cluster.client(member);
    int clientPhase = phase.get();
    for (long version = 1; !stopped; version++) {
      if (clientPhase != phase.get()) {
        clientPhase = phase.get();
        client.close();
        client = cluster.client(member);
      }
      increment(client);
      // A write that is applied twice would skip a version.
      assertThat(client.put(ownName, SECRET + version).orThrow().version()).isEqualTo(version);
      assertThat(client.get(ownName).orElseThrow().text()).isEqualTo(SECRET + version);
    }
  }

  private void increment(PawlClient client) {
    long readStart = System.nanoTime();
    Value current = client.get(COUNTER).orElseThrow();
    long number = parseCounter(current.text());
    long from = System.nanoTime();
    history.add(Outcome.READ, number, readStart, from);
    byte[] next = (SECRET + (number + 1)).getBytes(StandardCharsets.UTF_8);
    Result result = client.put(COUNTER, next, "text/plain", new Condition(current.revision()));
    if (result instanceof Refused refused && refused.sentinel() == Sentinel.VERSION_MISMATCH) {
      history.add(Outcome.CAS_FAILED, number, from, System.nanoTime());
    } else {
      var unused = result.orThrow();
      history.add(Outcome.WRITTEN, number + 1, from, System.nanoTime());
    }
  }

  private static long parseCounter(String content) {
    return Long.parseLong(content.substring(content.indexOf(SECRET) + SECRET.length()));
  }

  /** Injects a failure, waits until clients make progress despite it, and then heals it. */
  private void inject(TestCluster cluster, Kind kind, Step step) throws IOException {
    cluster.awaitReady();
    phase.incrementAndGet();
    awaitProgress("with all members");
    int victim = (cluster.leader() + (step.targetsLeader() ? 0 : 1)) % cluster.size();
    Failure failure = step.failure();
    switch (failure) {
      case PARTITIONED ->
          cluster.network().stall(flow -> flow.sender() == victim || flow.receiver() == victim);
      case OUTBOUND_BLOCKED -> cluster.network().stall(flow -> flow.sender() == victim);
      case INBOUND_BLOCKED -> cluster.network().stall(flow -> flow.receiver() == victim);
      case KILLED -> cluster.kill(victim);
      case SUSPENDED -> cluster.node(victim).signal("STOP");
      case STOPPED -> cluster.stop(victim);
      case ALL_KILLED -> {
        IntStream.range(0, cluster.size()).forEach(cluster::kill);
        IntStream.range(0, cluster.size()).forEach(cluster::start);
        return;
      }
    }
    awaitProgress("after " + step);
    if (failure == Failure.KILLED || failure == Failure.STOPPED) {
      cluster.start(victim);
      return;
    }
    long from = System.nanoTime();
    List<Socket> reads = kind == Kind.TLS ? List.of() : read(cluster.member(victim));
    if (failure.needsNetwork()) {
      cluster.network().release();
    }
    cluster.node(victim).signal("CONT");
    for (Socket read : reads) {
      try (read) {
        String response = new String(read.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (response.contains(SECRET)) {
          history.add(Outcome.READ, parseCounter(response), from, System.nanoTime());
        }
      }
    }
  }

  private void awaitProgress(String when) {
    long before = history.highest();
    TestHttpClient.await(() -> "clients make progress " + when, () -> hasProgressed(before));
  }

  private boolean hasProgressed(long before) {
    clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    return history.highest() >= before + MIN_INCREMENTS;
  }

  /** Sends reads that reach the member before it can learn that it is behind. */
  private static List<Socket> read(TestHttpClient member) throws IOException {
    String request = "GET /v1/values/%s HTTP/1.1\r\nConnection: close\r\n\r\n".formatted(COUNTER);
    List<Socket> sent = new ArrayList<>();
    for (int i = 0; i < STALE_READ_ATTEMPTS; i++) {
      Socket socket = member.connect();
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      sent.add(socket);
    }
    return sent;
  }
}
