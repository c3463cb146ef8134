// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The lifecycle of transit keys and their mounts, on three members. */
final class TransitKeyTest {
  private static final String PLAINTEXT = "czNjcmV0";

  private final InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT));
  private final Client operator = api.operator;
  private final String ofVersion1;

  TransitKeyTest() {
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
    ofVersion1 = encrypt(0).expect(200).text("data.ciphertext");
  }

  private Reply encrypt(int version) {
    return operator.post("transit/encrypt/k", "plaintext", PLAINTEXT, "key_version", version);
  }

  private Reply decrypt(String ciphertext) {
    return operator.post("transit/decrypt/k", "ciphertext", ciphertext);
  }

  private Reply configure(Object... fields) {
    return operator.post("transit/keys/k/config", fields);
  }

  private Reply trim(int version) {
    return operator.post("transit/keys/k/trim", "min_available_version", version);
  }

  private void rotateToVersion3() {
    operator.post("transit/keys/k/rotate").expect(200, "\"latest_version\":2");
    operator.post("transit/keys/k/rotate").expect(200, "\"latest_version\":3");
  }

  private List<Reply> encryptOnEveryMember() {
    return operator.race("POST", "transit/encrypt/k", Json.write(Map.of("plaintext", PLAINTEXT)));
  }

  @Test
  void creating_a_key_again_changes_nothing() {
    operator
        .post("transit/keys/k", "auto_rotate_period", "1h")
        .expect(200, "\"auto_rotate_period\":0");
    operator
        .post("transit/keys/A.b-c", "auto_rotate_period", "1h")
        .expect(200, "\"auto_rotate_period\":3600");

    decrypt(ofVersion1).expect(200, PLAINTEXT);
    assertThat(operator.send("LIST", "transit/keys", "").field("data.keys"))
        .isEqualTo(List.of("A.b-c", "k"));
    operator.get("transit/keys/K").expect(404, "\"errors\":[]");
  }

  @Test
  void a_malformed_name_or_period_is_refused() {
    for (String name : List.of("-a", "a.", "a%2Fb", "a%00", "a".repeat(129))) {
      operator.post("transit/keys/" + name).expect(400, "A key name must");
    }
    configure("auto_rotate_period", "59m").expect(400, "at least an hour");
  }

  @Test
  void minimum_versions_limit_what_is_used_and_can_be_lowered_again() {
    rotateToVersion3();
    encrypt(0).expect(200, "vault:v3:");
    encrypt(1).expect(200, "vault:v1:");
    encrypt(4).expect(400, "between 1 and 3");

    configure("min_encryption_version", 3).expect(200);
    encrypt(2).expect(400, "between 3 and 3");
    decrypt(ofVersion1).expect(200);

    Reply key = configure("min_decryption_version", 2, "min_encryption_version", 0).expect(200);
    assertThat(key.text("data.keys")).matches("\\{2=\\d+, 3=\\d+}");
    encrypt(1).expect(400, "between 2 and 3");
    decrypt(ofVersion1).expect(400, "disallowed by policy (too old)");
    operator.post("transit/rewrap/k", "ciphertext", ofVersion1).expect(400, "too old");

    configure("min_decryption_version", 4).expect(400, "ascending order");
    configure("min_encryption_version", 1).expect(400, "ascending order");
    configure("min_decryption_version", 1).expect(200);
    decrypt(ofVersion1).expect(200, PLAINTEXT);
  }

  @Test
  void trimming_destroys_versions_that_no_longer_decrypt() {
    rotateToVersion3();
    trim(2).expect(400, "ascending order");
    configure("min_decryption_version", 3, "min_encryption_version", 3).expect(200);
    configure("min_available_version", 2).expect(400, "does not support min_available_version");

    trim(2).expect(200, "\"min_available_version\":2");

    trim(1).expect(400, "cannot be lowered");
    trim(0).expect(400, "at least 1");
    configure("min_decryption_version", 1).expect(400, "ascending order");
    configure("min_decryption_version", 2).expect(200);
    decrypt(ofVersion1).expect(400, "too old");
  }

  @Test
  void a_key_that_is_deleted_and_created_again_is_a_new_key_on_every_member() {
    encryptOnEveryMember().forEach(reply -> reply.expect(200));
    operator.send("DELETE", "transit/keys/k", "").expect(400, "deletion is not allowed");
    configure("deletion_allowed", true).expect(200);

    operator.send("DELETE", "transit/keys/k", "").expect(204);

    decrypt(ofVersion1).expect(400, "encryption key not found");
    operator.post("transit/keys/k/rotate").expect(400, "encryption key not found");
    operator.send("LIST", "transit/keys", "").expect(404);
    operator.post("transit/keys/k").expect(200, "\"deletion_allowed\":false");
    decrypt(ofVersion1).expect(400, "message authentication failed");
    encryptOnEveryMember()
        .forEach(reply -> decrypt(reply.text("data.ciphertext")).expect(200, PLAINTEXT));
  }

  @Test
  void removing_the_mount_destroys_its_keys() {
    operator.send("DELETE", "sys/mounts/transit", "").expect(204);

    decrypt(ofVersion1).expect(404, "no handler for route");
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
    decrypt(ofVersion1).expect(400, "encryption key not found");
    api.runJobs();
    assertThat(api.states()).allMatch(state -> TransitTable.allVersions(state).toList().isEmpty());
  }

  @Test
  void keys_outlast_a_rotation_of_the_storage_key() {
    operator.post("keys", "purpose", "storage").expect(200);

    rotateToVersion3();

    decrypt(ofVersion1).expect(200, PLAINTEXT);
    encryptOnEveryMember()
        .forEach(reply -> decrypt(reply.text("data.ciphertext")).expect(200, PLAINTEXT));
  }

  @Test
  void unsupported_features_are_refused_by_name() {
    for (String type : List.of("aes128-gcm96", "chacha20-poly1305", "ed25519", "rsa-2048")) {
      operator.post("transit/keys/new", "type", type).expect(400, "only aes256-gcm96 for type");
      operator
          .post("transit/encrypt/new", "plaintext", "", "type", type)
          .expect(400, "only aes256-gcm96");
    }
    for (String flag :
        List.of("convergent_encryption", "derived", "exportable", "allow_plaintext_backup")) {
      operator.post("transit/keys/new", flag, true).expect(400, "does not support " + flag);
      configure(flag, true).expect(400, "does not support " + flag);
    }
    for (String field : List.of("nonce", "context")) {
      operator
          .post("transit/encrypt/new", "plaintext", "", field, "YQ==")
          .expect(400, "support " + field);
      operator.post("transit/datakey/wrapped/k", field, "YQ==").expect(400, "support " + field);
    }
    for (String path : List.of("sign/k", "verify/k", "hmac/k", "random", "keys/new/import")) {
      operator.post("transit/" + path).expect(400, "does not sign, hash, import or export");
    }
    for (String path : List.of("export/encryption-key/k", "backup/k")) {
      operator.get("transit/" + path).expect(400, "does not sign, hash, import or export");
    }
    operator.get("transit/keys/new").expect(404);
  }

  @Test
  void a_transit_mount_is_refused_wherever_a_kv_mount_is_expected() {
    assertThat(
            List.of(
                operator.send("PUT", "values/a?mount=transit", "x"),
                operator.get("values/a?mount=transit"),
                operator.send("DELETE", "values/a?mount=transit", ""),
                operator.get("values?mount=transit"),
                operator.get("changes?mount=transit"),
                operator.post("transactions?mount=transit", "changes", List.of()),
                operator.post("access/app?mount=transit", "level", "write", "prefix", ""),
                operator.send("DELETE", "access/app?mount=transit&prefix=", "")))
        .allSatisfy(reply -> reply.expect(404, "No KV engine is mounted"));
    operator.post("transit/data/a", "data", Map.of("a", 1)).expect(400);
    operator.post("sys/mounts/transit/tune", "options", Map.of("version", 2)).expect(400);
    operator.post("sys/auth/transit", "type", "transit").expect(400);
    decrypt(ofVersion1).expect(200);
  }

  @Test
  void a_change_succeeds_even_if_the_key_is_deleted_before_the_response() {
    Reply reply =
        api.against(
            () -> {
              var unused = operator.send("DELETE", "transit/keys/k", "");
            },
            () -> configure("deletion_allowed", true));

    reply.expect(200, "has since been deleted");
    operator.get("transit/keys/k").expect(404);
  }
}
