// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts many operations on a real node, whose key service has stopped responding.
final class HangingKekTest {
  private static final int ROTATIONS = 20;
  private static final int MAX_KEK_REQUESTS = 4;

  @Test
  void only_a_few_reach_the_kek_and_closing_the_node_ends_them_all(@TempDir Path data) {
    FaultyKek kek = new FaultyKek();
    NodeBuilder builder = Node.builder().data(data).store("mvstore");
    builder.kek(new KekSource(FaultyKek::new)).create();
    Set<Thread> requests = ConcurrentHashMap.newKeySet();
    List<CompletableFuture<Long>> rotations;

    try (Node node = builder.kek(new KekSource(() -> kek)).start()) {
      kek.beforeUnwrap = () -> hangUntilInterrupted(requests);
      AsyncKeys keys = node.database().async().keys();
      rotations =
          Stream.generate(() -> keys.rotate(DataKey.Purpose.RAFT)).limit(ROTATIONS).toList();
      Deadline.await(() -> requests.size() >= MAX_KEK_REQUESTS);

      // Operations start in order, so all rotations have started once this one has ended.
      assertThat(node.database().keys().list()).hasSize(2);
      assertThat(requests).hasSize(MAX_KEK_REQUESTS);
    }

    assertThat(requests).noneMatch(Thread::isAlive);
    assertThat(rotations)
        .allSatisfy(rotation ->
            assertThatThrownBy(() -> Deadline.join(rotation))
                .hasMessageContaining("shutting down"));
  }

  private static void hangUntilInterrupted(Set<Thread> requests) {
    requests.add(Thread.currentThread());
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }
}
