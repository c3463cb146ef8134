// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.pawl.core.harness.Background;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.client.PawlClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;

/**
 * Clients that each write new values and read them back, until they are closed or a request fails.
 */
public final class WriteLoad implements AutoCloseable {
  private static final String PREFIX = "secret/load/";
  private static final int READERS = 16;

  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final LongAccumulator slowestNanos = new LongAccumulator(Math::max, 0);
  private volatile boolean isClosed;

  /** Adds a client, which is closed with this load. */
  public void add(PawlClient client) {
    String prefix = PREFIX + clients.size() + "/";
    clients.add(runAsync(() -> run(client, prefix), task -> new Thread(task, prefix).start()));
  }

  private void run(PawlClient client, String prefix) {
    try (client) {
      for (int i = 0; !isClosed; i++) {
        String name = prefix + i;
        long start = System.nanoTime();
        client.put(name, TestCluster.SECRET + name);
        slowestNanos.accumulate(System.nanoTime() - start);
        acknowledged.add(name);
        assertContent(client, name);
      }
    }
  }

  /** Waits for more writes, and throws the failure of any client. */
  public void awaitWrites(int count) {
    int target = acknowledged.size() + count;
    Deadline.await(
        () -> "there are more writes",
        () -> acknowledged.size() >= target || clients.stream().anyMatch(Future::isDone));
    clients.stream().filter(Future::isDone).forEach(CompletableFuture::join);
  }

  /** Returns the latency of the slowest write since the last call, including its retries. */
  public Duration takeSlowestWrite() {
    return Duration.ofNanos(slowestNanos.getThenReset());
  }

  /** Asserts that exactly the acknowledged writes are stored, once each. */
  public void assertStored(PawlClient client) {
    assertThat(
            client.list(PREFIX).collect(toMap(ValueApi.Version::name, ValueApi.Version::version)))
        .isEqualTo(Maps.toMap(acknowledged, name -> 1L));
  }

  /** Asserts that every acknowledged write still decrypts to its content. */
  public void assertReadable(PawlClient client) {
    List<List<String>> shares =
        Lists.partition(List.copyOf(acknowledged), acknowledged.size() / READERS + 1);
    Background.forEach(
        IntStream.range(0, shares.size()).boxed().toList(),
        reader -> shares.get(reader).forEach(name -> assertContent(client, name)));
  }

  private static void assertContent(PawlClient client, String name) {
    assertThat(client.get(name).orElseThrow().text()).isEqualTo(TestCluster.SECRET + name);
  }

  @Override
  public void close() {
    isClosed = true;
    clients.forEach(CompletableFuture::join);
  }
}
