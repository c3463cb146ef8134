// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.harness.Background;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An application does not notice rotations, even when they coincide with elections and lost
/// responses.
@Tag("faults")
final class RotationUnderLoadTest {
  private static final int ROTATIONS = 50;
  private static final int ROTATIONS_PER_ELECTION = 5;

  private static final Table<Integer, Long> COUNTS = Table.of("count", Codec.INTEGER, Codec.LONG);
  private static final Table<Long, String> INBOX = Table.of("inbox", Codec.LONG, Codec.UTF_8);

  private final AtomicLong messageIds = new AtomicLong();
  private final List<Writer> writers = new ArrayList<>();
  private final List<SlowProxy> raftPorts = new ArrayList<>();
  private volatile boolean isOver;

  @Test
  void no_call_fails_takes_effect_twice_or_runs_its_function_again(@TempDir Path home)
      throws IOException {
    try (ResourceStack proxies = new ResourceStack();
        TestCluster cluster =
            new TestCluster(
                home, node -> proxies.add(proxyFor(node)), "mvstore", "rocksdb", "mvstore")) {
      List<Database> members =
          IntStream.range(0, cluster.size())
              .mapToObj(i -> cluster.node(i).embedded().database())
              .toList();
      for (int i = 0; i < members.size(); i++) {
        int row = i;
        Database member = members.get(i);
        Database next = members.get((i + 1) % members.size());
        writers.add(new Writer(count -> increment(member, row, count)));
        writers.add(new Writer(count -> sendMessage(member, next)));
      }

      try {
        for (int round = 0; round < ROTATIONS; round++) {
          CompletableFuture<?> election =
              round % ROTATIONS_PER_ELECTION == 0
                  ? Background.run("election", () -> replaceLeader(cluster))
                  : completedFuture(null);
          for (Purpose purpose : Purpose.values()) {
            cluster.node(round % cluster.size()).rotate(purpose);
          }
          join(election);
          // Loses the responses to the commits that have been forwarded to the leader.
          raftPorts.get(cluster.leader()).disconnect();
          writers.forEach(Writer::awaitProgress);
        }
      } finally {
        isOver = true;
      }
      writers.forEach(writer -> join(writer.loop));

      assertThat(members.get(0).keys().list()).hasSize(2 + 2 * ROTATIONS);
      List<Row<Long, String>> left = members.get(0).read(view -> view.scan(INBOX, KeyRange.all()));
      assertThat(left).as("The messages that appeared again").isEmpty();
    }
  }

  private SlowProxy proxyFor(TestNode node) {
    try {
      SlowProxy proxy = new SlowProxy(node.config.raft);
      node.config.advertisedRaft = proxy.address();
      raftPorts.add(proxy);
      return proxy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Increments a row that nobody else writes, so there is never a conflict.
  private static void increment(Database database, int row, long expected) {
    AtomicInteger runs = new AtomicInteger();
    long count =
        database
            .withTimeout(Deadline.TIMEOUT)
            .transact(tx -> {
              runs.incrementAndGet();
              long next = tx.get(COUNTS, row).orElse(0L) + 1;
              tx.put(COUNTS, row, next);
              return next;
            });

    assertThat(count).as("The effects of the increments").isEqualTo(expected);
    assertThat(runs).as("The runs of an increment").hasValue(1);
  }

  /// Writes a row without reading anything, so no conflict would stop a second commit. Another
  /// member removes the row as soon as it appears, so that a second commit would make it appear
  /// again.
  private void sendMessage(Database sender, Database receiver) {
    long id = messageIds.incrementAndGet();
    AtomicInteger runs = new AtomicInteger();
    CompletableFuture<Void> sent =
        sender
            .withTimeout(Deadline.TIMEOUT)
            .async()
            .run(tx -> {
              runs.incrementAndGet();
              tx.put(INBOX, id, TestCluster.SECRET);
            });
    int arrivals = 0;
    boolean wasAcknowledged;
    do {
      wasAcknowledged = sent.isDone();
      arrivals +=
          receiver.withTimeout(Deadline.TIMEOUT).transact(tx -> tx.remove(INBOX, id)) ? 1 : 0;
    } while (!wasAcknowledged);
    join(sent);

    assertThat(arrivals).as("The effects of a blind write").isOne();
    assertThat(runs).as("The runs of a blind write").hasValue(1);
  }

  private static void replaceLeader(TestCluster cluster) {
    TestNode leader = cluster.node(cluster.leader());
    long term = leader.term();
    Deadline.await(
        () -> "a term after %s begins".formatted(term),
        () -> {
          join(leader.embedded().replica().consensus().cluster().transferLeadership());
          return leader.term() > term;
        });
  }

  /// Repeats a step on its own thread, until the test is over or the step fails.
  private final class Writer {
    private final AtomicLong steps = new AtomicLong();
    private final CompletableFuture<Void> loop;

    /// @param step receives its own number, starting from 1
    Writer(LongConsumer step) {
      loop =
          Background.run(
              "writer",
              () -> {
                while (!isOver) {
                  step.accept(steps.incrementAndGet());
                }
              });
    }

    /// Waits until the current step has ended, and throws if any step has failed.
    void awaitProgress() {
      long current = steps.get();
      Deadline.await(() -> "a writer advances", () -> steps.get() > current || loop.isDone());
      if (loop.isDone()) {
        join(loop);
      }
    }
  }
}
