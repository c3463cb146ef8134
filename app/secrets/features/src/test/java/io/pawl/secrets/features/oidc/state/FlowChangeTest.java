// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.SignOnFixtures.flow;
import static io.pawl.secrets.features.state.SignOnFixtures.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.state.TestState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FlowChangeTest {

  /** A member whose clock is behind would otherwise accept the same callback again. */
  @Test
  void a_completed_flow_is_remembered_for_a_minute_after_it_has_expired() {
    TestState state = TestState.bootstrapped(CATALOG);
    state.execute(new FlowChange.Complete(flow(1_000), token(1, Optional.empty()))).orThrow();
    OidcSlice slice = new OidcSlice();

    assertThat(slice.nextSweep(state.view(), 60_999)).isEmpty();
    assertThat(slice.nextSweep(state.view(), 61_000))
        .contains(new FlowChange.Sweep(List.of(flow(1_000))));
  }
}
