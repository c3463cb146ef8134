// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.fault.CoreError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeTry;

class ExpireResultsProperties {
  private InMemoryMachine machine = new InMemoryMachine();
  private long requests;

  @BeforeTry
  void start() {
    machine = new InMemoryMachine();
    machine.execute(new Noop());
  }

  /// The bounds may decrease or lie in the future, as if several confused leaders chose them.
  @Property
  void a_retry_is_refused_if_it_has_expired_and_gets_its_first_result_otherwise(
      @ForAll @Size(max = 20) List<@IntRange(max = 40) Integer> bounds) {
    Map<Proposal, Result> firstResults = new HashMap<>();
    long oldest = 0;
    for (int bound : bounds) {
      Proposal request = proposal(new Noop());
      firstResults.put(request, apply(request).orThrow());
      oldest = Math.max(oldest, Math.min(bound, revision()));
      apply(proposal(new ExpireResults(bound, bound))).orThrow();

      for (Proposal retry : firstResults.keySet()) {
        if (retry.id().seenRevision() >= oldest) {
          assertThat(apply(retry)).isEqualTo(firstResults.get(retry));
        } else {
          assertThat(apply(retry)).extracting("sentinel").isEqualTo(CoreError.REQUEST_FORGOTTEN);
        }
      }
    }
  }

  @Example
  void the_steps_leave_no_result_behind_although_old_ids_share_their_entries() {
    write(748); // With the results of the setup, three full batches.
    long before = revision();

    for (int i = 0; i < 4; i++) {
      Proposal late = new Proposal(new RequestId(0, 1, i), new Noop());
      machine.apply(List.of(late, proposal(next(before).orElseThrow())));
    }

    assertThat(machine.rows("!result|")).as("the results of the steps").hasSize(4);
    assertThat(next(revision())).isEmpty();
  }

  @Example
  void the_results_from_before_a_restore_are_due_at_once() {
    write(249);
    assertThat(next(0)).isEmpty();
    machine.skipTo(StateMachine.REVISIONS_SKIPPED_BY_RESTORE);

    apply(proposal(next(0).orElseThrow())).orThrow();

    assertThat(machine.rows("!result|")).hasSize(1);
  }

  private Optional<ExpireResults> next(long before) {
    return ExpireResults.next(machine.view(), before);
  }

  private void write(int count) {
    machine.apply(Stream.generate(() -> proposal(new Noop())).limit(count).toList());
  }

  private Result apply(Proposal proposal) {
    return machine.apply(List.of(proposal)).get(0);
  }

  private Proposal proposal(Command command) {
    return new Proposal(new RequestId(revision(), 0, ++requests), command);
  }

  private long revision() {
    return machine.view().revision();
  }
}
