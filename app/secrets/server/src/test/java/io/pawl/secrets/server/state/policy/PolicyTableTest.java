// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.secrets.server.state.TestState;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyTableTest {
  private final TestState state = new TestState();

  @Test
  void a_full_table_accepts_only_changes_that_do_not_grow_it_and_suspensions() {
    put("app", "12");
    state.putCounter("!policy-bytes", PolicyTable.MAX_BYTES - 1);
    Policy suspension = Policy.of(PolicyName.ownedBy("app"), List.of(Policy.DENY_ALL));

    assertThat(put("app", "123")).isInstanceOf(Done.class);
    assertThat(put("app", "1234")).isInstanceOf(Refused.class);
    assertThat(state.execute(new PolicyChange.Put(suspension))).isInstanceOf(Done.class);
    assertThat(put("app", "abc")).isInstanceOf(Done.class);
    assertThat(put("other", "")).isInstanceOf(Refused.class);
  }

  private Result put(String name, String source) {
    return state.execute(new PolicyChange.Put(new Policy(new PolicyName(name), source, List.of())));
  }
}
