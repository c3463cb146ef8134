// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.harness.Network;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.harness.WriteLoad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node joins a cluster with more data than it can receive in an instant. Set the amount with
 * {@code -Dpawl.snapshot.megabytes=3000}, and allow seven times as much disk space.
 */
@Tag("long")
@EnabledOnOs(value = LINUX, disabledReason = "Needs loopback addresses other than 127.0.0.1")
final class LargeSnapshotTest {
  private static final int MEGABYTES = Integer.getInteger("pawl.snapshot.megabytes", 32);
  private static final String MEGABYTE = "x".repeat(1_000_000);

  /** A wait for one pass over the data may take this much longer than other waits. */
  private static final Duration ALLOWANCE = Duration.ofMillis(200).multipliedBy(MEGABYTES);

  /** Only the optimizing compiler uses the CPU's instructions for AES, but it slows a start. */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx512m", "-XX:TieredStopAtLevel=" + (MEGABYTES > 100 ? 4 : 1));

  @TempDir Path directory;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void a_node_joins_under_write_load_although_its_transfer_is_interrupted_twice()
      throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.PROCESSES, JVM_OPTIONS)) {
      TestNode leader = cluster.node(cluster.add("rocksdb"));
      TestNode joiner = cluster.node(cluster.add("rocksdb"));
      cluster.connectThroughProxies();
      try {
        leader.start();
        fill(cluster);

        joinUnderLoad(cluster, cluster.network());

        cluster.awaitMembers(0, 1);
        assertThat(joiner.http().get("/v1/values/bulk/" + (MEGABYTES - 1)).body().length())
            .isEqualTo(MEGABYTE.length());
        assertThat(TestDirectories.listRecursively(joiner.data))
            .noneMatch(file -> String.valueOf(file.getFileName()).startsWith("snapshot-"));
        assertThat(leader.output()).contains("Sending the snapshot", "failed after", "Sent the");
        assertThat(joiner.output())
            .contains("Receiving the snapshot", "failed after", "Received the", "Loaded the")
            .doesNotContain("MEMBER_LOST_DATA");
      } finally {
        deleteData(cluster);
      }
    }
  }

  /** Stores the data, and takes the snapshot that the joiner will receive. */
  private static void fill(TestCluster cluster) {
    try (PawlClient pawl = cluster.client(0)) {
      for (int i = 0; i < MEGABYTES; i++) {
        pawl.put("secret/bulk/" + i, MEGABYTE);
      }
    }
    // The first request may join a snapshot that was already in progress.
    for (int i = 0; i < 2; i++) {
      await("the leader has taken a snapshot", () -> takesSnapshotInTime(cluster.member(0)));
    }
  }

  /** A large snapshot can outlast the request, in which case the next request waits for it. */
  private static boolean takesSnapshotInTime(TestHttpClient leader) {
    try {
      return leader.send("POST", "/v1/snapshot", "").statusCode() == 200;
    } catch (UncheckedIOException timeout) {
      return false;
    }
  }

  private static void joinUnderLoad(TestCluster cluster, Network network) {
    TestNode joiner = cluster.node(1);
    long third = (long) MEGABYTES * MEGABYTE.length() / 3;
    // The connection is reset a third into the first transfer, the node killed two into the second.
    var reset = whenSent(network, third, () -> network.reset(flow -> true).remove());
    var killed = whenSent(network, 3 * third, joiner::kill);
    WriteLoad load = new WriteLoad();
    try (load) {
      load.add(cluster.client(0));
      load.add(cluster.client(0));
      load.awaitWrites(10);
      Stopwatch elapsed = Stopwatch.createStarted();

      cluster.start(1);
      await("the transfer has been interrupted twice", () -> reset.isDone() && killed.isDone());
      cluster.start(1);
      await("the node is ready", () -> joiner.http().notReadyReason().isEmpty());

      System.out.printf(
          "With %s MB, the node was ready after %s. The slowest write took %s ms.%n",
          MEGABYTES, elapsed, load.takeSlowestWrite().toMillis());
      load.awaitWrites(10);
    }
    try (PawlClient pawl = cluster.client(1)) {
      load.assertStored(pawl);
    }
  }

  /** Injects a fault once the leader has sent this many bytes in all, and before it sends more. */
  private static CompletableFuture<Boolean> whenSent(Network network, long bytes, Runnable fault) {
    CompletableFuture<Boolean> injected = new CompletableFuture<>();
    AtomicLong sent = new AtomicLong();
    var unused =
        network.observe(
            (flow, length) -> {
              long total = flow.sender() == 0 ? sent.addAndGet(length) : 0;
              if (total >= bytes && total - length < bytes) {
                fault.run();
                injected.complete(true);
              }
            });
    return injected;
  }

  private static void await(String description, BooleanSupplier condition) {
    Stopwatch elapsed = Stopwatch.createStarted();
    while (!condition.getAsBoolean() && elapsed.elapsed().compareTo(ALLOWANCE) < 0) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(100));
    }
    Deadline.await(() -> description, condition);
  }

  /** Closing the cluster searches its files for plaintext, which reads each one into memory. */
  private static void deleteData(TestCluster cluster) throws IOException {
    for (int i = 0; i < cluster.size(); i++) {
      cluster.kill(i);
      TestDirectories.delete(cluster.node(i).data);
    }
  }
}
