// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.State;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which member may start a cluster by itself.
final class MemberIdentityTest {
  private static final ClusterId CLUSTER = ClusterId.initializedBy("n1", 7);
  private static final MemberIdentity FIRST = member("n1", /* bootstrapper= */ true);

  private final LocalStore store = TestStates.newStore();
  private final State stored = new State(store);

  @Test
  void only_the_member_that_was_written_first_bootstraps_and_only_until_it_is_accepted() {
    assertThat(FIRST.mayBootstrap(stored)).isTrue();
    assertThat(FIRST.acceptedAt("n1:7001").mayBootstrap(stored)).isFalse();
    assertThat(member("n1", /* bootstrapper= */ false).mayBootstrap(stored)).isFalse();
    assertThat(member("n2", /* bootstrapper= */ true).mayBootstrap(stored)).isFalse();
  }

  @Test
  void a_store_that_has_keys_but_has_lost_its_position_starts_no_cluster() {
    TestStates.bootstrap(store);
    assertThat(FIRST.mayBootstrap(stored)).isTrue();

    store.commit(Map.of(State.APPLIED, Optional.empty()));

    assertThat(FIRST.mayBootstrap(stored)).isFalse();
  }

  private static MemberIdentity member(String node, boolean bootstrapper) {
    return MemberIdentity.of(node + "-00000001", CLUSTER, bootstrapper, node + ":7001", "");
  }
}
