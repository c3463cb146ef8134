// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.plugin.campaign.CounterHistory.Outcome;
import org.junit.jupiter.api.Test;

final class CounterHistoryTest {
  private final CounterHistory history = new CounterHistory();

  CounterHistoryTest() {
    history.add(Outcome.WRITTEN, 1, 10, 20);
    history.add(Outcome.WRITTEN, 2, 30, 40);
  }

  @Test
  void concurrent_operations_may_take_effect_in_any_order() {
    history.add(Outcome.READ, 1, 35, 50);
    history.add(Outcome.READ, 2, 30, 35);
    history.add(Outcome.CAS_FAILED, 1, 25, 36);
    history.add(Outcome.CAS_FAILED, 0, 70, 80);

    assertThat(history.findViolation()).isEmpty();
  }

  @Test
  void detects_a_stale_read() {
    history.add(Outcome.READ, 1, 41, 50);

    assertThat(history.findViolation().orElseThrow()).contains("value=1", "stale: 2 was observed");
  }

  @Test
  void detects_a_stale_read_when_only_another_read_has_seen_the_new_value() {
    history.add(Outcome.READ, 2, 30, 32);
    history.add(Outcome.READ, 1, 33, 39);

    assertThat(history.findViolation().orElseThrow()).contains("value=1", "stale: 2 was observed");
  }

  @Test
  void detects_a_value_that_nobody_wrote() {
    history.add(Outcome.READ, 3, 50, 60);

    assertThat(history.findViolation().orElseThrow()).contains("value=3", "had not started");
  }

  @Test
  void a_write_with_an_unknown_outcome_may_take_effect_late_or_never() {
    history.add(Outcome.UNKNOWN, 2, 25, 26);
    history.add(Outcome.UNKNOWN, 3, 50, 60);
    history.add(Outcome.READ, 2, 70, 80);
    history.add(Outcome.READ, 3, 90, 100);

    assertThat(history.findViolation()).isEmpty();
  }

  @Test
  void detects_that_a_write_with_an_unknown_outcome_was_undone() {
    history.add(Outcome.UNKNOWN, 3, 50, 60);
    history.add(Outcome.READ, 3, 70, 80);
    history.add(Outcome.READ, 2, 90, 100);

    assertThat(history.findViolation().orElseThrow()).contains("stale: 3 was observed");
  }

  @Test
  void detects_two_writes_of_the_same_value() {
    history.add(Outcome.WRITTEN, 2, 50, 60);

    assertThat(history.findViolation().orElseThrow()).contains("already written");
  }

  @Test
  void detects_a_read_from_the_future() {
    history.add(Outcome.READ, 2, 21, 29);

    assertThat(history.findViolation().orElseThrow()).contains("had not started");
  }

  @Test
  void detects_a_spurious_compare_and_set_failure() {
    history.add(Outcome.CAS_FAILED, 1, 21, 29);

    assertThat(history.findViolation().orElseThrow()).contains("had not started");
  }
}
