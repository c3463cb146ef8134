// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.bench.embedded.Load.Call;
import io.pawl.app.bench.embedded.Load.Operation;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A system must not get a rate for calls that it has got wrong. */
final class LoadTest {
  private static final int CALLS = 10;

  @ParameterizedTest
  @EnumSource
  void a_correct_system_completes_every_call(Operation operation) {
    assertThat(run(operation, new OneCounter())).hasSize(CALLS);
  }

  @Test
  void a_lost_update_fails_the_run() {
    Counters losing =
        new OneCounter() {
          @Override
          public CompletableFuture<Long> increment(int row) {
            return completedFuture(count + 1);
          }
        };

    assertThatThrownBy(() -> run(Operation.INCREMENT, losing))
        .hasMessage("The 10 increments of row 0 do not add up.");
  }

  @Test
  void a_lost_write_fails_the_run() {
    Counters losing =
        new OneCounter() {
          @Override
          public CompletableFuture<Void> write(int row, long written) {
            return completedFuture(null);
          }
        };

    assertThatThrownBy(() -> run(Operation.WRITE, losing)).hasMessageStartingWith("Row 0 holds 0");
  }

  @Test
  void a_failed_call_fails_the_run() {
    Counters failing =
        new OneCounter() {
          @Override
          public CompletableFuture<Void> write(int row, long written) {
            return failedFuture(new IllegalStateException("No leader."));
          }
        };

    assertThatThrownBy(() -> run(Operation.WRITE, failing)).hasRootCauseMessage("No leader.");
  }

  private static List<Call> run(Operation operation, Counters counters) {
    return new Load(counters, 2).run(operation, Collections.nCopies(CALLS, 0).iterator());
  }

  private static class OneCounter implements Counters {
    long count;

    @Override
    public CompletableFuture<Long> read(int row) {
      return completedFuture(count);
    }

    @Override
    public CompletableFuture<Void> write(int row, long written) {
      count = written;
      return completedFuture(null);
    }

    @Override
    public CompletableFuture<Long> increment(int row) {
      return completedFuture(++count);
    }

    @Override
    public CompletableFuture<Long> readStale(int row) {
      return read(row);
    }

    @Override
    public CompletableFuture<Void> add(List<Integer> rows) {
      return write(0, 0);
    }

    @Override
    public void close() {}

    @Override
    public boolean isLeader() {
      return true;
    }
  }
}
