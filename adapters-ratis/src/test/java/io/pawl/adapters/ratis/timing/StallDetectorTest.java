// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.timing.SlownessDetector.Activity;
import io.pawl.adapters.ratis.timing.SlownessDetector.Sample;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// When a leader counts as stalled, in virtual time.
final class StallDetectorTest {
  private static final long TOLERANCE =
      Timeouts.TOLERANCE.dividedBy(SlownessDetector.SAMPLE_INTERVAL);
  private static final long A_WHILE = 100 * TOLERANCE;
  private static final Sample AT_REST = leader(Activity.IDLE, 0, 0, 0);

  private final StallDetector detector = new StallDetector();

  @Test
  void a_leader_stalls_once_it_has_had_a_write_to_serve_for_the_tolerance() {
    assertThat(stepDowns(TOLERANCE - 1, _ -> AT_REST, /* hasWrite= */ true)).isZero();
    assertThat(detector.isOnProbation()).isFalse();

    assertThat(detector.observe(AT_REST, /* hasWrite= */ true)).isTrue();
    assertThat(detector.isOnProbation()).isTrue();
  }

  @Test
  void a_leader_stalls_if_it_does_not_commit_what_its_followers_have_stored() {
    Sample replicated = leader(Activity.IDLE, 1, 1, 0);

    assertThat(stepDowns(TOLERANCE, _ -> replicated, /* hasWrite= */ true)).isOne();
  }

  @Test
  void idle_time_neither_causes_a_stall_nor_hides_one() {
    assertThat(stepDowns(TOLERANCE / 2, _ -> AT_REST, /* hasWrite= */ true)).isZero();
    assertThat(stepDowns(A_WHILE, _ -> AT_REST, /* hasWrite= */ false)).isZero();
    assertThat(stepDowns(TOLERANCE / 2, _ -> AT_REST, /* hasWrite= */ true)).isOne();
  }

  @Test
  void probation_ends_without_a_write() {
    assertThat(stepDowns(TOLERANCE, _ -> AT_REST, /* hasWrite= */ true)).isOne();

    assertThat(stepDowns(2 * TOLERANCE, _ -> AT_REST, /* hasWrite= */ false)).isZero();
    assertThat(detector.isOnProbation()).isFalse();
  }

  @Test
  void a_leader_that_applies_an_entry_now_and_then_has_not_stalled() {
    LongFunction<Sample> overloaded =
        time -> {
          long index = time / (TOLERANCE - 1);
          return leader(Activity.IDLE, index, index, index);
        };

    assertThat(stepDowns(A_WHILE, overloaded, /* hasWrite= */ true)).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"COMPUTING", "WAITING"})
  void a_leader_that_waits_for_its_cpu_or_its_disk_has_not_stalled(Activity activity) {
    assertThat(stepDowns(A_WHILE, _ -> leader(activity, 1, 1, 0), /* hasWrite= */ true)).isZero();
  }

  @Test
  void a_leader_that_waits_for_its_followers_has_not_stalled() {
    Sample unreplicated = leader(Activity.IDLE, 1, 0, 0);

    assertThat(stepDowns(A_WHILE, _ -> unreplicated, /* hasWrite= */ true)).isZero();
  }

  private long stepDowns(long samples, LongFunction<Sample> sampleAt, boolean hasWrite) {
    long count = 0;
    for (long time = 0; time < samples; time++) {
      if (detector.observe(sampleAt.apply(time), hasWrite)) {
        count++;
      }
    }
    return count;
  }

  private static Sample leader(Activity activity, long last, long replicated, long applied) {
    return new Sample(
        /* term= */ 1,
        /* hasLeader= */ true,
        /* isLeader= */ true,
        activity,
        last,
        replicated,
        /* committed= */ applied,
        applied);
  }
}
