// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.Quantiles;
import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the write throughput of Ratis' examples with and without encryption. Each run has a new
 * group of three members, which take snapshots as they go. It needs an otherwise idle machine.
 */
@Tag("throughput")
final class ThroughputTest {
  private static final int PAIRS = Integer.getInteger("pawl.throughput.pairs", 7);
  private static final int WRITES = Integer.getInteger("pawl.throughput.writes", 15_000);
  private static final int WRITES_IN_FLIGHT = 100;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void encryption_costs_at_most_a_tenth_of_the_throughput(Example example) throws IOException {
    Supplier<StateMachine> stock = example::stock;
    Supplier<StateMachine> sealed =
        () -> example.sealed(new KekCipher(new InMemoryKek(1)), Mode.REQUIRING);
    System.out.printf(
        "%s warm-up: plain %.0f/s, encrypted %.0f/s%n",
        example, writesPerSecond(example, stock), writesPerSecond(example, sealed));

    List<Double> ratios = new ArrayList<>();
    for (int pair = 1; pair <= PAIRS; pair++) {
      // The order alternates, so that a trend in the machine's speed favors neither side.
      boolean isPlainFirst = pair % 2 == 0;
      double first = writesPerSecond(example, isPlainFirst ? stock : sealed);
      double second = writesPerSecond(example, isPlainFirst ? sealed : stock);
      double plain = isPlainFirst ? first : second;
      double encrypted = isPlainFirst ? second : first;
      ratios.add(encrypted / plain);
      System.out.printf(
          "%s pair %d: plain %.0f/s, encrypted %.0f/s, ratio %.2f%n",
          example, pair, plain, encrypted, encrypted / plain);
    }

    double median = Quantiles.median().compute(ratios);
    System.out.printf("%s median ratio: %.2f%n", example, median);
    assertThat(median).isGreaterThanOrEqualTo(0.9);
  }

  private double writesPerSecond(Example example, Supplier<StateMachine> stateMachine)
      throws IOException {
    try (TestGroup group = new TestGroup(Files.createTempDirectory(directory, "run"), 3)) {
      RaftProperties properties = group.properties();
      RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
      RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, WRITES / 3);
      // A busy machine must not cause an election.
      RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
      RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
      for (RaftPeerId member : group.members()) {
        group.start(member, stateMachine.get());
      }
      group.write(example.write(1));

      long start = System.nanoTime();
      // The followers decrypt, so the run lasts until they have applied everything.
      group.awaitApplied(send(example, group.client()));
      double seconds = (System.nanoTime() - start) / 1e9;

      for (RaftPeerId member : group.members()) {
        assertThat(example.count(group.division(member).getStateMachine())).isEqualTo(1 + WRITES);
      }
      return WRITES / seconds;
    }
  }

  /** Returns the index of the last write. */
  private static long send(Example example, RaftClient client) {
    Queue<CompletableFuture<RaftClientReply>> inFlight = new ArrayDeque<>();
    for (int i = 0; i < WRITES; i++) {
      if (inFlight.size() == WRITES_IN_FLIGHT) {
        inFlight.remove().join();
      }
      inFlight.add(client.async().send(example.write(2 + i)));
    }
    return inFlight.stream().mapToLong(reply -> reply.join().getLogIndex()).max().orElseThrow();
  }
}
