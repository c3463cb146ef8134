// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.pawl.domain.fault.CoreError;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** During a rolling upgrade, an operator must be able to revoke access through a 1.0 member. */
class OlderServerTest {
  @Test
  void tokens_without_display_names_are_listed() {
    String response =
        """
        {"tokens": [{"id": "1", "name": "app", "policies": [], "created": "2026-01-01T00:00:00Z"}]}
        """;
    try (ScriptedMember member =
            ScriptedMember.start(request -> ScriptedMember.json(request, 200, response));
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThat(pawl.access().tokens().get(0).displayName()).isEmpty();
    }
  }

  @Test
  void a_forced_denial_is_retried_without_the_parameter() {
    try (ScriptedMember member = ScriptedMember.start(OlderServerTest::rejectParameters);
        PawlClient pawl = PawlClient.connect(member.address())) {
      pawl.access().forceDenial("eve");

      assertThat(member.requests())
          .containsExactly("DELETE /v1/access/eve?force=true ", "DELETE /v1/access/eve ");
    }
  }

  private static void rejectParameters(HttpExchange request) throws IOException {
    if (request.getRequestURI().getQuery() == null) {
      ScriptedMember.json(request, 200, "{\"revision\": 1}");
    } else {
      ScriptedMember.problem(request, 400, CoreError.INPUT_MALFORMED);
    }
  }
}
