// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.node.lifecycle.RollCall.Response;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/// Each test scripts the responses of one address. The time is up before the last one.
final class RollCallTest {
  private static final Response DOWN =
      new RollCall.Unknown("cannot connect", /* isRunning= */ false);
  private static final Response RESTARTING =
      new RollCall.Unknown("restarting", /* isRunning= */ true);
  private static final Response EMPTY = new RollCall.Empty();

  @Test
  void a_node_that_returns_during_the_last_round_is_found() {
    assertThat(take(DOWN, DOWN, EMPTY)).containsValue(EMPTY);
  }

  @Test
  void a_node_that_has_shown_that_it_runs_is_not_gone() {
    assertThatThrownBy(() -> take(RESTARTING, DOWN, DOWN))
        .hasMessageContainingAll("RECOVERY_REFUSED", "n2:8200 (restarting)");
  }

  private static Map<String, Response> take(Response... script) {
    Queue<Response> responses = new ArrayDeque<>(List.of(script));
    return RollCall.take(
        new RollCall.Network() {
          @Override
          public Map<String, Response> ask() {
            return Map.of("n2:8200", responses.remove());
          }

          @Override
          public Map<String, Response> askBriefly() {
            return ask();
          }

          @Override
          public boolean waitFor(String unknownNodes) {
            return responses.size() > 1;
          }
        });
  }
}
