// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Result;
import org.junit.jupiter.api.Test;

final class MemberRemovalTest {
  private final ScriptedReplica member = ScriptedReplica.bootstrapped(TestStates.CATALOG);

  @Test
  void a_removal_is_driven_step_by_step_until_it_is_complete() {
    refuseNextStep(LogError.MEMBERS_CHANGING);

    remove("n2-1");

    assertThat(member.log.requests).containsExactly("remove n2-1", "remove n2-1");
  }

  @Test
  void an_unknown_id_is_not_reported_as_removed() {
    assertThatThrownBy(() -> remove("n2-2")).hasMessageContaining("No member has the id n2-2");
  }

  @Test
  void a_removal_that_has_started_may_still_take_effect_after_a_timeout() {
    member.log.script.add(
        step -> {
          member.log.hasQuorum = false;
          return new Result.Refused(LogError.MEMBERS_CHANGING, "");
        });

    assertThatThrownBy(() -> remove("n2-1")).hasMessageContaining("OUTCOME_UNKNOWN");
  }

  @Test
  void a_removal_that_is_refused_has_had_no_effect() {
    refuseNextStep(StoreError.DISK_SPACE_LOW);

    assertThatThrownBy(() -> remove("n2-1")).cause().hasMessageStartingWith("DISK_SPACE_LOW");
  }

  private void refuseNextStep(Sentinel reason) {
    member.log.script.add(step -> new Result.Refused(reason, ""));
  }

  private void remove(String id) {
    member.await(new ClusterCalls(member.calls).removeMember(id));
  }
}
