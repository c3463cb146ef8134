// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.patches.replication.StaleReadPatch;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.Applier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The test stands in for the leader, and controls this member's applied index.
final class ReadBarrierTest {
  private final List<CompletableFuture<Long>> requests = new ArrayList<>();
  private final AppliedIndex applied = new AppliedIndex();
  private final ReadBarrier barrier = new ReadBarrier(this::request, applied, Duration.ofHours(1));
  private boolean throwsOnce;

  private CompletableFuture<Long> request() {
    if (throwsOnce) {
      throwsOnce = false;
      throw new IllegalStateException("Injected.");
    }

    CompletableFuture<Long> index = new CompletableFuture<>();
    requests.add(index);
    return index;
  }

  @Test
  void a_read_does_not_join_a_request_that_is_in_flight() {
    applied.advanceTo(1);
    CompletableFuture<Boolean> first = barrier.await();
    List<CompletableFuture<Boolean>> later = List.of(barrier.await(), barrier.await());
    assertThat(requests).hasSize(1);

    requests.get(0).complete(1L);
    assertThat(first).isCompletedWithValue(true);
    requests.get(1).complete(2L);
    assertThat(later).noneMatch(CompletableFuture::isDone);

    applied.advanceTo(2);
    assertThat(later).allMatch(read -> read.getNow(false));
    assertThat(requests).hasSize(2);
  }

  @Test
  void a_caller_that_reads_again_at_once_shares_the_next_request() {
    applied.advanceTo(1);
    CompletableFuture<Boolean> again = barrier.await().thenCompose(passed -> barrier.await());
    CompletableFuture<Boolean> waiting = barrier.await();

    requests.get(0).complete(1L);
    assertThat(again).isNotDone();
    requests.get(1).complete(1L);

    assertThat(List.of(again, waiting)).allMatch(read -> read.getNow(false));
    assertThat(requests).hasSize(2);
  }

  @Test
  void a_read_with_its_own_index_waits_only_for_that_index() {
    applied.advanceTo(1);
    assertThat(barrier.awaitApplied(1)).isCompletedWithValue(true);
    CompletableFuture<Boolean> ahead = barrier.awaitApplied(2);
    assertThat(ahead).isNotDone();

    applied.advanceTo(2);

    assertThat(ahead).isCompletedWithValue(true);
    assertThat(requests).isEmpty();
  }

  @Test
  void a_failed_request_fails_only_its_own_reads() {
    applied.advanceTo(1);
    CompletableFuture<Boolean> first = barrier.await();
    CompletableFuture<Boolean> second = barrier.await();

    requests.get(0).completeExceptionally(new IOException("Connection reset"));
    requests.get(1).complete(1L);

    assertThat(first).isCompletedWithValue(false);
    assertThat(second).isCompletedWithValue(true);
  }

  @Test
  void a_request_that_throws_fails_only_its_own_reads() {
    applied.advanceTo(1);
    CompletableFuture<Boolean> first = barrier.await();
    CompletableFuture<Boolean> second = barrier.await();

    throwsOnce = true;
    requests.get(0).complete(1L);

    assertThat(first).isCompletedWithValue(true);
    assertThat(second).isCompletedWithValue(false);
    CompletableFuture<Boolean> third = barrier.await();
    requests.get(1).complete(1L);
    assertThat(third).isCompletedWithValue(true);
  }

  @Test
  void a_waiter_that_times_out_is_removed() {
    ReadBarrier lagging =
        new ReadBarrier(() -> CompletableFuture.completedFuture(1L), applied, Duration.ofMillis(1));

    assertThat(lagging.await().join()).isFalse();
    assertThat(lagging.awaitApplied(1).join()).isFalse();
    await(() -> applied.waiterCount() == 0);
  }

  @Test
  void waiters_wake_for_an_entry_without_proposals(@TempDir Path directory) {
    LogStateMachine machine = machine(directory, new MemoryApplier());
    CompletableFuture<Boolean> read = new CompletableFuture<>();
    machine.appliedIndex().completeAt(1, read);

    machine.notifyTermIndexUpdated(1, 1);

    assertThat(read).isCompletedWithValue(true);
  }

  @Test
  void waiters_wake_for_an_installed_snapshot(@TempDir Path directory) throws IOException {
    LogStateMachine follower = machine(directory, new MemoryApplier());
    CompletableFuture<Boolean> read = new CompletableFuture<>();
    follower.appliedIndex().completeAt(7, read);
    MemoryApplier ahead = new MemoryApplier();
    ahead.apply(new Applier.Entry(new LogPosition(1, 7), List.of(TestCluster.proposal(1))));
    Files.createDirectories(directory.resolve("n1"));
    machine(directory, ahead).snapshotter().write();
    assertThat(read).isNotDone();

    follower.getStateMachineStorage().open();
    follower.reinitialize();

    assertThat(read).isCompletedWithValue(true);
  }

  private static LogStateMachine machine(Path directory, MemoryApplier applier) {
    return new LogStateMachine(
        new TestCluster(directory, 1).settings("n1", null),
        applier,
        applier,
        new FakeCipher(),
        new StaleReadPatch(),
        halt -> {});
  }
}
