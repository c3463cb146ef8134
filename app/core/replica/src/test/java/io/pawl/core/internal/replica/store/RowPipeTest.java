// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RowPipeTest {
  private static final Executor NEW_THREAD = task -> new Thread(task).start();

  @Test
  void the_consumer_has_seen_every_row_in_order_once_the_pipe_is_closed() {
    List<Integer> lengths = IntStream.range(0, 3000).boxed().toList();
    List<Integer> seen = new ArrayList<>();

    try (RowPipe pipe = new RowPipe((key, row) -> seen.add(row.length()), NEW_THREAD)) {
      lengths.forEach(length -> pipe.add(Bytes.EMPTY, Bytes.wrap(new byte[length])));
    }

    assertThat(seen).isEqualTo(lengths);
  }

  @Test
  void a_failure_of_the_consumer_reaches_the_producer() {
    RowPipe pipe =
        new RowPipe(
            (key, row) -> {
              throw new IllegalStateException("A bug.");
            },
            NEW_THREAD);
    pipe.add(Bytes.EMPTY, Bytes.EMPTY);

    assertThatThrownBy(pipe::close).hasMessage("A bug.");
  }

  @Test
  void a_failure_is_thrown_only_once_so_that_it_does_not_suppress_itself() {
    Bytes batch = Bytes.wrap(new byte[1 << 20]);
    try (RowPipe pipe =
        new RowPipe(
            (key, row) -> {
              throw new IllegalStateException("A bug.");
            },
            NEW_THREAD)) {
      pipe.add(Bytes.EMPTY, batch);

      assertThatThrownBy(() -> pipe.add(Bytes.EMPTY, batch)).hasMessage("A bug.");
    }
  }
}
