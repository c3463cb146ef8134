// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pawl.checks.fuzz.EntryTarget.Outcome;
import io.pawl.domain.arbitrary.Formats;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.transcript.GoldenHistory.Step;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A fuzzer rarely finds a command that no seed resembles, and it reports nothing about code that
/// it never reaches. These tests show that the seeds get past the decoder, and take effect.
final class EntryTargetTest {
  private static final ImmutableList<Outcome> OUTCOMES = outcomesOfSeeds();

  private static ImmutableList<Outcome> outcomesOfSeeds() {
    EntryTarget target = new EntryTarget();
    return target.seeds().stream()
        .flatMap(seed -> target.run(seed).stream())
        .collect(ImmutableList.toImmutableList());
  }

  @Test
  void the_member_accepts_every_opcode_but_that_of_a_sealed_command() {
    Command sealed = new SealedCommand(UnencryptedEnvelope.of(new DekId(1), Bytes.EMPTY));
    Set<String> opened = Sets.difference(Formats.opcodes(), Set.of(Formats.opcodeOf(sealed)));

    assertThat(opcodesAcceptedIn(OUTCOMES.stream().map(Outcome::step)))
        .containsExactlyInAnyOrderElementsOf(opened);
  }

  @Test
  void a_commit_changes_a_row_with_and_without_a_claim() {
    Stream<Step> writing =
        OUTCOMES.stream()
            .map(Outcome::step)
            .filter(step -> step.entry().size() == 1)
            .filter(step -> !applicationRows(step.after()).equals(applicationRows(step.before())));

    assertThat(writing.map(step -> (Commit) step.entry().get(0).command()))
        .map(commit -> commit.claim().isPresent())
        .contains(true, false);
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

  private static Map<Bytes, Bytes> applicationRows(Map<Bytes, Bytes> rows) {
    return Maps.filterKeys(rows, ApplicationRows::includes);
  }
}
