// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import io.pawl.app.http.InMemoryApi;
import io.pawl.app.http.InMemoryApi.Client;
import io.pawl.app.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TransitTest {
  private final InMemoryApi api = new InMemoryApi();
  private final Client operator = api.operator;

  TransitTest() {
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
  }

  @Test
  void raising_the_minimum_version_takes_effect_on_every_member_at_once() {
    String old =
        operator.post("transit/encrypt/k", "plaintext", "aGk=").expect(200).text("data.ciphertext");
    operator.post("transit/keys/k/rotate").expect(200, "\"latest_version\":2");
    String body = Json.write(Map.of("ciphertext", old));
    operator.race("POST", "transit/decrypt/k", body).forEach(reply -> reply.expect(200, "aGk="));

    operator.post("transit/keys/k/config", "min_decryption_version", 2).expect(200);

    operator.race("POST", "transit/decrypt/k", body).forEach(reply -> reply.expect(400, "too old"));
  }
}
