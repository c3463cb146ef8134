// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.state.TestState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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

  @Test
  void the_built_in_policies_exist_without_being_stored() {
    put("app", "");

    assertThat(PolicyTable.names(state.view())).containsExactly("app");
    assertThat(Stream.of("root", "default", "app", "other").map(PolicyName::new))
        .filteredOn(name -> PolicyTable.exists(state.view(), name))
        .map(PolicyName::value)
        .containsExactly("root", "default", "app");
  }

  @Test
  void only_the_row_of_its_own_policy_suspends_a_principal() {
    state.execute(AccessFixtures.deny("denied")).orThrow();
    state.execute(AccessFixtures.ownPolicy("app", List.of())).orThrow();
    Policy named = Policy.of(new PolicyName("app"), List.of(Policy.DENY_ALL));
    state.execute(new PolicyChange.Put(named)).orThrow();

    assertThat(PolicyTable.owned(state.view(), ""))
        .map(policy -> policy.name().owner())
        .containsExactly("app", "denied");
    assertThat(rowsThatSuspend("denied")).hasSize(1);
    assertThat(rowsThatSuspend("app")).isEmpty();
  }

  private Map<Bytes, Bytes> rowsThatSuspend(String principal) {
    return Maps.filterEntries(
        state.rows(), row -> PolicyTable.suspends(row.getKey(), row.getValue(), principal));
  }

  private Result put(String name, String source) {
    return state.execute(new PolicyChange.Put(new Policy(new PolicyName(name), source, List.of())));
  }
}
