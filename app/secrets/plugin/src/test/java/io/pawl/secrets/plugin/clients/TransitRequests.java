// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Map;

/** The transit requests of {@link VaultDifferentialTest}, which need loops. */
record TransitRequests(Conversation server) {
  private static final String MOUNT = Conversation.PREFIX + "transit";
  private static final String HELLO = "{'plaintext': 'aGk='}";

  void sendAll() {
    server.run(
        "POST auth/token/create {'policies': ['%s']} -> limited=auth.client_token"
            .formatted(MOUNT));
    List<Runnable> scenarios =
        List.of(
            this::keys,
            this::minimumVersions,
            this::encryption,
            this::dataKeys,
            this::batches,
            this::capabilities);
    for (Runnable scenario : scenarios) {
      server.send("POST", "sys/mounts/" + MOUNT, "{'type': 'transit'}").expect(204);
      scenario.run();
      server.send("DELETE", "sys/mounts/" + MOUNT, "").expect(204);
    }
  }

  private void keys() {
    send("LIST", "keys", "");
    send("GET", "keys/k", "");
    post("keys/k", "");
    post("keys/k", "{'auto_rotate_period': '2h'}");
    post("keys/Other_1.x", "{'type': 'aes256-gcm96', 'auto_rotate_period': '2h'}");
    post("keys/short", "{'auto_rotate_period': '1m'}");
    post("keys/unknown", "{'type': 'unknown'}");
    send("LIST", "keys", "");
    send("GET", "keys/other_1.x", "");
    post("keys/k/rotate", "");
    post("keys/k/config", "");
    post("keys/k/config", "{'auto_rotate_period': '1m'}");
    post("keys/k/config", "{'auto_rotate_period': 3600}");
    send("DELETE", "keys/k", "");
    post("keys/k/config", "{'deletion_allowed': 'true'}");
    send("DELETE", "keys/k", "");
    send("GET", "keys/k", "");
  }

  private void minimumVersions() {
    String first = encrypt("k", HELLO);
    post("keys/k/rotate", "");
    post("keys/k/rotate", "");
    for (String change :
        List.of(
            "config {'min_decryption_version': 4}",
            "config {'min_encryption_version': 4}",
            "trim {'min_available_version': 1}",
            "config {'min_decryption_version': 2}",
            "config {'min_encryption_version': 1}",
            "trim {'min_available_version': 2}",
            "config {'min_decryption_version': 0}",
            "config {'min_encryption_version': 2}",
            "config {'min_decryption_version': 3}",
            "config {'min_decryption_version': 3, 'min_encryption_version': 3}",
            "trim {}",
            "trim {'min_available_version': 4}",
            "trim {'min_available_version': 2}",
            "trim {'min_available_version': 1}",
            "config {'min_decryption_version': 1}",
            "config {'min_encryption_version': 0}",
            "config {'min_decryption_version': 2}")) {
      int space = change.indexOf(' ');
      post("keys/k/" + change.substring(0, space), change.substring(space + 1));
      post("decrypt/k", "{'ciphertext': '%s'}".formatted(first));
      post("encrypt/k", "{'plaintext': 'aGk=', 'key_version': 2}");
    }
  }

  private void encryption() {
    String plain = encrypt("k", HELLO);
    String bound = encrypt("k", "{'plaintext': 'aGk=', 'associated_data': 'YQ=='}");
    String empty = encrypt("k", "{'plaintext': ''}");
    String wrapped = encrypt("k", "{'plaintext': 'aGVs\\nbG8=\\n'}");
    String foreign = encrypt("other", HELLO);
    post("encrypt/k", "{}");
    post("encrypt/k", "{'plaintext': 'aGk=', 'name': 'other'}");
    post("hmac/k", "{'input': 'aGk='}");
    send("GET", "export/encryption-key/k", "");
    post("encrypt/k", "{'plaintext': '!'}");
    post("encrypt/k", "{'plaintext': 'aGk=', 'key_version': 2}");
    post("encrypt/k", "{'plaintext': 'aGk=', 'nonce': 'AAAAAAAAAAAAAAAA'}");
    post("keys/k/rotate", "");
    String tooNew = plain.replace(":v1:", ":v3:");
    String relabeled = plain.replace(":v1:", ":v2:");
    for (String ciphertext :
        List.of(
            plain,
            bound,
            empty,
            wrapped,
            foreign,
            tooNew,
            relabeled,
            "",
            "x",
            "vault:v1",
            "vault:v1:!")) {
      post("decrypt/k", "{'ciphertext': '%s'}".formatted(ciphertext));
      post("rewrap/k", "{'ciphertext': '%s'}".formatted(ciphertext));
    }
    post("decrypt/k", "{'ciphertext': '%s', 'associated_data': 'YQ=='}".formatted(bound));
    post("rewrap/k", "{'ciphertext': '%s', 'key_version': 1}".formatted(plain));
    post("decrypt/none", "{'ciphertext': '%s'}".formatted(plain));
    post("rewrap/none", "{'ciphertext': '%s'}".formatted(plain));
  }

  private void dataKeys() {
    post("datakey/wrapped/k", "");
    post("keys/k", "");
    post("datakey/wrapped/k", "");
    post("datakey/other/k", "");
    for (String body : List.of("", "{'bits': 128}", "{'bits': '512'}", "{'bits': 64}")) {
      post("datakey/plaintext/k", body);
    }
  }

  private void batches() {
    String good = "{'ciphertext': '%s', 'reference': 'good'}".formatted(encrypt("k", HELLO));
    String bad = "{'ciphertext': '%s', 'reference': 'bad'}".formatted(encrypt("other", HELLO));
    for (String options : List.of("", ", 'partial_failure_response_code': 207")) {
      for (String items :
          List.of(HELLO + "," + HELLO, HELLO + ", {'plaintext': '!'}", "{'plaintext': '!'}", "")) {
        post("encrypt/k", "{'batch_input': [%s]%s}".formatted(items, options));
      }
      for (String items :
          List.of(good, bad + "," + good, bad, good + ", {'ciphertext': 'x'}", "")) {
        post("decrypt/k", "{'batch_input': [%s]%s}".formatted(items, options));
        post("rewrap/k", "{'batch_input': [%s]%s}".formatted(items, options));
      }
    }
    post("encrypt/k", "{'plaintext': 'ignored', 'batch_input': [%s]}".formatted(HELLO));
    post("decrypt/none", "{'batch_input': [%s]}".formatted(good));
  }

  private void capabilities() {
    String ciphertext = "{'ciphertext': '%s'}".formatted(encrypt("k", HELLO));
    post("keys/k/config", "{'min_encryption_version': 1}");
    for (Capability capability : Capability.values()) {
      sendWith(capability, "LIST", "keys/", "");
      sendWith(capability, "GET", "keys/k", "");
      sendWith(capability, "POST", "keys/k", "");
      sendWith(capability, "POST", "keys/new-" + capability, "");
      sendWith(capability, "DELETE", "keys/k", "");
      sendWith(capability, "POST", "keys/k/rotate", "");
      sendWith(capability, "POST", "keys/k/config", "{'min_decryption_version': 1}");
      sendWith(capability, "POST", "keys/k/trim", "{'min_available_version': 1}");
      sendWith(capability, "POST", "encrypt/k", HELLO);
      sendWith(capability, "POST", "encrypt/implicit-" + capability, HELLO);
      sendWith(capability, "POST", "decrypt/k", ciphertext);
      sendWith(capability, "POST", "rewrap/k", ciphertext);
      sendWith(capability, "POST", "datakey/plaintext/k", "");
      sendWith(capability, "POST", "datakey/wrapped/k", "");
    }
  }

  private String encrypt(String key, String body) {
    return send("POST", "encrypt/" + key, body).expect(200).text("data.ciphertext");
  }

  private void post(String path, String body) {
    send("POST", path, body);
  }

  @CanIgnoreReturnValue
  private Reply send(String method, String path, String body) {
    return server.send(method, MOUNT + "/" + path, body);
  }

  /** Sends a request with a token that has one capability, on exactly this path. */
  private void sendWith(Capability capability, String method, String path, String body) {
    Map<String, String> policy =
        Map.of("policy", Rule.of(MOUNT + "/" + path, capability).toString());
    server.send("POST", "sys/policies/acl/" + MOUNT, Json.write(policy)).expect(204);
    server.sendAs("limited", method, MOUNT + "/" + path, body);
  }
}
