// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// An application can make room on a disk whose free space is below the reserve.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class DiskReserveTest {
  private static final Table<Integer, String> JOBS = Table.of("job", Codec.INTEGER, Codec.UTF_8);
  private static final int ROWS = 100;
  private static final int CALLERS = 8;

  @TempDir Path home;

  @Test
  void rows_can_be_removed_within_the_disk_reserve() {
    long reserve = home.toFile().getUsableSpace() * 3 / 2;
    try (Nodes nodes = new Nodes(home, 2)) {
      fillAndRestart(nodes, Limits.DEFAULT.withReserve(reserve));

      assertOnlyRemovalsWork(nodes);
      Node node = nodes.get(0);
      Deadline.await(() -> node.health().writesRefused().isPresent() && node.health().isReady());
    }
  }

  /// After the restart, the members must also register new epochs in the full store.
  private static void fillAndRestart(Nodes nodes, Limits limits) {
    nodes.startAll();
    nodes.database(0).run(tx -> IntStream.range(0, ROWS).forEach(id -> tx.put(JOBS, id, "")));
    nodes.startAll(node -> nodes.builder(node).limits(limits));
  }

  private static void assertOnlyRemovalsWork(Nodes nodes) {
    // All callers first choose the same row, so all but one of them meet a conflict.
    CountDownLatch haveChosen = new CountDownLatch(CALLERS);
    CheckedFunction<Transaction, Integer, ?> takeFirst =
        tx -> {
          int id = tx.scan(JOBS, KeyRange.all(), 1).rows().get(0).key();
          tx.remove(JOBS, id);
          haveChosen.countDown();
          haveChosen.await();
          return id;
        };
    List<CompletableFuture<Integer>> calls =
        IntStream.range(0, CALLERS)
            .mapToObj(it -> nodes.database(it % 2).async().transact(takeFirst))
            .toList();

    assertThat(calls.stream().map(Deadline::join)).doesNotHaveDuplicates();
    assertThatThrownBy(
            () -> join(nodes.database(1).async().run(tx -> tx.put(JOBS, -takeFirst.apply(tx), ""))))
        .hasMessageContainingAll("DISK_SPACE_LOW", "can still read and remove rows")
        .hasMessageNotContainingAny("credentials", "revocations");
    List<Row<Integer, String>> left =
        nodes.database(0).transact(tx -> tx.scan(JOBS, KeyRange.all()));
    assertThat(left).hasSize(ROWS - CALLERS);
  }
}
