// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.serve.CounterHistory.Shown;
import org.junit.jupiter.api.Test;

final class CounterHistoryTest {
  private final CounterHistory history = new CounterHistory();

  CounterHistoryTest() {
    history.add(Shown.WRITTEN, 1, 10, 20);
    history.add(Shown.WRITTEN, 2, 30, 40);
  }

  @Test
  void operations_at_the_same_time_can_have_any_order() {
    history.add(Shown.READ, 1, 35, 50);
    history.add(Shown.READ, 2, 30, 35);
    history.add(Shown.REFUSED, 1, 25, 36);
    history.add(Shown.REFUSED, 0, 70, 80);

    assertThat(history.flaw(2)).isEmpty();
  }

  @Test
  void a_read_of_an_old_number_is_found() {
    history.add(Shown.READ, 1, 41, 50);

    assertThat(history.flaw(2).orElseThrow()).contains("number=1", "stale: 2 was observed");
  }

  @Test
  void an_old_number_is_found_even_if_only_a_read_has_shown_the_new_one() {
    history.add(Shown.READ, 2, 30, 32);
    history.add(Shown.READ, 1, 33, 39);

    assertThat(history.flaw(2).orElseThrow()).contains("number=1", "stale: 2 was observed");
  }

  @Test
  void a_lost_write_is_found() {
    assertThat(history.flaw(1).orElseThrow()).contains("2 writes", "final value is 1");
  }

  @Test
  void a_write_that_nobody_was_told_is_found() {
    assertThat(history.flaw(3).orElseThrow()).contains("2 writes", "final value is 3");
  }

  @Test
  void a_write_after_a_lost_one_is_found() {
    history.add(Shown.WRITTEN, 2, 50, 60);

    assertThat(history.flaw(2).orElseThrow()).contains("already written");
  }

  @Test
  void a_read_from_the_future_is_found() {
    history.add(Shown.READ, 2, 21, 29);

    assertThat(history.flaw(2).orElseThrow()).contains("had not started");
  }

  @Test
  void a_refusal_without_a_reason_is_found() {
    history.add(Shown.REFUSED, 1, 21, 29);

    assertThat(history.flaw(2).orElseThrow()).contains("had not started");
  }
}
