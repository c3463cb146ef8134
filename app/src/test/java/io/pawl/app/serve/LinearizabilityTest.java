// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static io.pawl.app.serve.Cluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.PawlClient;
import io.pawl.app.client.PawlClient.Value;
import io.pawl.app.serve.Cluster.Kind;
import io.pawl.app.serve.CounterHistory.Shown;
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

  private static final int OLD_READS = 20;

  /** The number of increments that a test waits for before and during each failure. */
  private static final int PROGRESS = 20;

  private static final String COUNTER = "counter";
  private static final Executor THREADS = task -> new Thread(task, "client").start();

  @TempDir Path folder;
  private final CounterHistory history = new CounterHistory();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private volatile boolean isOver;
  private final AtomicInteger phase = new AtomicInteger();

  private enum Failure {
    PARTITIONED,
    KILLED,
    SUSPENDED,
    /** One-way partition: the member's outbound traffic stalls. */
    MUTE,
    /** One-way partition: the member's inbound traffic stalls. */
    DEAF,
    STOPPED,
    /** All members are killed at once. */
    ALL_KILLED;

    boolean needsNetwork() {
      return this == PARTITIONED || this == MUTE || this == DEAF;
    }
  }

  private record Step(Failure failure, boolean hitsLeader) {}

  @ParameterizedTest
  @EnumSource(names = {"NETWORK", "TLS"})
  void the_history_is_linearizable_while_leaders_and_followers_fail(Kind kind) throws Exception {
    List<Step> steps =
        Stream.of(Failure.values())
            .filter(failure -> kind == Kind.NETWORK || !failure.needsNetwork())
            .flatMap(failure -> Stream.of(new Step(failure, true), new Step(failure, false)))
            .toList();
    try (Cluster cluster = new Cluster(folder, kind, "rocksdb", "mvstore", "rocksdb")) {
      PawlClient reader = cluster.client(0);
      var unused = reader.put(COUNTER, SECRET + 0).orThrow();
      for (int i = 0; i < cluster.size(); i++) {
        int member = i;
        clients.add(CompletableFuture.runAsync(() -> work(cluster, member), THREADS));
        clients.add(CompletableFuture.runAsync(() -> keepReading(cluster.member(member)), THREADS));
      }
      for (Step step : steps) {
        fail(cluster, kind, step);
        assertThat(reader.rotate(Purpose.STORAGE).key()).isPositive();
        assertThat(reader.reseal()).isNotEmpty();
      }
      isOver = true;
      clients.forEach(CompletableFuture::join);
      assertThat(history.flaw(numberIn(reader.get(COUNTER).orElseThrow().text()))).isEmpty();
    } finally {
      isOver = true;
    }
  }

  /** Reads from one member without failing over. */
  private void keepReading(Http member) {
    while (!isOver) {
      long from = System.nanoTime();
      try {
        String body = member.get("/v1/values/" + COUNTER).body();
        if (body.startsWith(SECRET)) {
          history.add(Shown.READ, numberIn(body), from, System.nanoTime());
        }
      } catch (UncheckedIOException down) {
        // Expected while the member is down.
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  /** Clients fail over and stay there, so each phase uses a new one to return to the member. */
  private void work(Cluster cluster, int member) {
    String own = "own/" + member;
    PawlClient client = cluster.client(member);
    int clientPhase = phase.get();
    for (long version = 1; !isOver; version++) {
      if (clientPhase != phase.get()) {
        clientPhase = phase.get();
        client.close();
        client = cluster.client(member);
      }
      increment(client);
      // A write that is applied twice would skip a version.
      assertThat(client.put(own, SECRET + version).orThrow().version()).isEqualTo(version);
      assertThat(client.get(own).orElseThrow().text()).isEqualTo(SECRET + version);
    }
  }

  private void increment(PawlClient client) {
    long asked = System.nanoTime();
    Value current = client.get(COUNTER).orElseThrow();
    long number = numberIn(current.text());
    long from = System.nanoTime();
    history.add(Shown.READ, number, asked, from);
    byte[] next = (SECRET + (number + 1)).getBytes(StandardCharsets.UTF_8);
    Result result = client.put(COUNTER, next, "text/plain", new Condition(current.revision()));
    if (result instanceof Refused refused && refused.sentinel() == Sentinel.VERSION_MISMATCH) {
      history.add(Shown.REFUSED, number, from, System.nanoTime());
    } else {
      var unused = result.orThrow();
      history.add(Shown.WRITTEN, number + 1, from, System.nanoTime());
    }
  }

  private static long numberIn(String text) {
    return Long.parseLong(text.substring(text.indexOf(SECRET) + SECRET.length()));
  }

  /** Injects a failure, waits until clients make progress despite it, and then heals it. */
  private void fail(Cluster cluster, Kind kind, Step step) throws IOException {
    cluster.awaitReady();
    phase.incrementAndGet();
    awaitProgress("with all members");
    int victim = (cluster.leader() + (step.hitsLeader() ? 0 : 1)) % cluster.size();
    Failure failure = step.failure();
    switch (failure) {
      case PARTITIONED ->
          cluster.network().hold(flow -> flow.sender() == victim || flow.receiver() == victim);
      case MUTE -> cluster.network().hold(flow -> flow.sender() == victim);
      case DEAF -> cluster.network().hold(flow -> flow.receiver() == victim);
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
        String answer = new String(read.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (answer.contains(SECRET)) {
          history.add(Shown.READ, numberIn(answer), from, System.nanoTime());
        }
      }
    }
  }

  private void awaitProgress(String when) {
    long before = history.newest();
    Http.await(() -> "clients make progress " + when, () -> hasProgressed(before));
  }

  private boolean hasProgressed(long before) {
    clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    return history.newest() >= before + PROGRESS;
  }

  /** Sends reads that reach the member before it can learn that it is behind. */
  private static List<Socket> read(Http member) throws IOException {
    String request = "GET /v1/values/%s HTTP/1.1\r\nConnection: close\r\n\r\n".formatted(COUNTER);
    List<Socket> sent = new ArrayList<>();
    for (int i = 0; i < OLD_READS; i++) {
      Socket socket = member.connect();
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      sent.add(socket);
    }
    return sent;
  }
}
