// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.key.Purpose;
import io.pawl.operator.ScriptedMember;
import io.pawl.secrets.api.AccessApi;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** During a rolling upgrade, a client reads responses from members that are newer than itself. */
class NewerServerTest {

  @Test
  void keys_with_an_unknown_purpose_or_state_are_listed() {
    String response =
        """
        {"cluster": "c", "added": [], "schedule": {"period_seconds": 0, "added": {}}, "keys": [
          {"id": 1, "purpose": "signing", "state": "active", %1$s},
          {"id": 2, "purpose": "storage", "state": "pending", %1$s},
          {"id": 3, "purpose": "storage", "state": "active", %1$s}]}
        """
            .formatted("\"revision\": 1, \"ciphertexts\": 5, \"writers\": 0, \"epochs_left\": 9");

    KeyApi.KeyList keys = given(200, response, PawlClient::keys);

    assertThat(keys.keys()).hasSize(3);
    assertThat(keys.active(Purpose.STORAGE)).contains(3L);
    assertThat(keys.leftToReencrypt()).isZero();
  }

  @Test
  void an_unknown_capability_is_reported_by_name() {
    String response =
        """
        {"principal": "app", "kind": "application", "policies": [], "denied": false, "matches": [
          {"rule": {"path": "a", "capabilities": ["read", "subscribe"]}, "policies": []}]}
        """;

    List<AccessApi.Match> matches =
        given(200, response, pawl -> pawl.access().explainPolicyPath("app", "a")).matches();

    assertThat(matches.get(0).rule()).hasToString("a  read, subscribe");
  }

  @Test
  void an_unknown_sentinel_is_a_refusal_with_the_servers_detail_and_remedy() {
    String response =
        """
        {"title": "Over quota.", "status": 409, "detail": "app has 9 values.",
         "sentinel": "QUOTA_EXCEEDED", "remedy": "Delete one.", "added": 1}
        """;

    assertThatThrownBy(() -> given(409, response, pawl -> pawl.put("secret/a", "b")))
        .hasMessageStartingWith("SENTINEL_UNKNOWN: QUOTA_EXCEEDED: app has 9 values. Delete one.");
  }

  private static <T> T given(int status, String response, Function<PawlClient, T> call) {
    try (ScriptedMember member =
            ScriptedMember.start(request -> ScriptedMember.json(request, status, response));
        PawlClient pawl = PawlClient.connect(member.address())) {
      return call.apply(pawl);
    }
  }
}
