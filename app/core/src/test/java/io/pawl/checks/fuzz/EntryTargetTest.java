// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.pawl.checks.fuzz.EntryTarget.Outcome;
import io.pawl.domain.arbitrary.Formats;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.transcript.GoldenHistory.Step;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A fuzzer rarely finds a command that no seed resembles, and it reports nothing about code that it
 * never reaches. These tests show that the seeds get past the decoder, and take effect.
 */
final class EntryTargetTest {
  private static final ImmutableList<Outcome> OUTCOMES = outcomesOfSeeds();

  private static ImmutableList<Outcome> outcomesOfSeeds() {
    EntryTarget target = new EntryTarget();
    return target.seeds().stream()
        .flatMap(seed -> target.run(seed).stream())
        .collect(ImmutableList.toImmutableList());
  }

  @Test
  void the_member_accepts_every_opcode() {
    assertThat(opcodesAcceptedIn(OUTCOMES.stream().map(Outcome::step)))
        .containsExactlyInAnyOrderElementsOf(Formats.opcodes());
  }

  @Test
  void a_commit_a_reseal_and_a_commit_with_a_claim_each_change_a_row() {
    Stream<Step> writing =
        OUTCOMES.stream()
            .map(Outcome::step)
            .filter(step -> step.entry().size() == 1)
            .filter(step -> !sealedRows(step.after()).equals(sealedRows(step.before())));

    assertThat(opcodesAcceptedIn(writing)).containsExactlyInAnyOrder("20", "21", "26");
  }

  @Test
  void a_claim_waits_in_the_queue_behind_one_that_it_conflicts_with() {
    assertThat(OUTCOMES)
        .map(Outcome::queued)
        .filteredOn(queue -> queue.size() >= 2)
        .anyMatch(queue -> queue.get(0).conflictsWith(queue.get(1).reads(), queue.get(1).writes()));
  }

  private static Stream<String> opcodesAcceptedIn(Stream<Step> steps) {
    return steps.flatMap(step -> step.accepted().stream()).map(Formats::opcodeOf).distinct();
  }

  private static Map<Bytes, Bytes> sealedRows(Map<Bytes, Bytes> rows) {
    return Maps.filterKeys(rows, ApplicationRows::includes);
  }
}
