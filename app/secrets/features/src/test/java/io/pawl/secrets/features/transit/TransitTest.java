// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static io.pawl.secrets.server.state.policy.Capability.CREATE;
import static io.pawl.secrets.server.state.policy.Capability.UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Encryption and decryption in a transit mount, on three members. */
final class TransitTest {
  private static final String PLAINTEXT = base64("four score and seven".getBytes(UTF_8));
  private static final String NOT_AUTHENTIC = "cipher: message authentication failed";

  private final InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT));
  private final Client operator = api.operator;

  TransitTest() {
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
    operator.post("transit/keys/k").expect(200);
  }

  private String encrypt(String key) {
    Reply reply = operator.post("transit/encrypt/" + key, "plaintext", PLAINTEXT);
    return reply.expect(200).text("data.ciphertext");
  }

  private Reply decrypt(String key, String ciphertext) {
    return operator.post("transit/decrypt/" + key, "ciphertext", ciphertext);
  }

  private Client with(String path, Capability... capabilities) {
    api.putPolicy("test", Rule.of(path, capabilities));
    return api.withToken(operator.post("auth/token/create", "policies", "test"));
  }

  private State settledState() {
    api.advance(Duration.ofSeconds(1));
    return api.states().get(0);
  }

  private TransitName name(String key) {
    return new TransitName(MountTable.get(settledState(), "transit/").orElseThrow().id(), key);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static Bytes bytesOf(String ciphertext) {
    return Bytes.wrap(Base64.getDecoder().decode(Splitter.on(':').splitToList(ciphertext).get(2)));
  }

  private static Envelope envelopeOf(String ciphertext) {
    return Envelope.decode(bytesOf(ciphertext)).orElseThrow();
  }

  private static String asVersion1(Bytes envelope) {
    return "vault:v1:" + base64(envelope.toArray());
  }

  /** One field of every result of a batch. */
  private static List<String> results(Reply batch, String field) {
    return ((List<?>) requireNonNull(batch.field("data.batch_results")))
        .stream().map(result -> String.valueOf(((Map<?, ?>) result).get(field))).toList();
  }

  @Test
  void members_encrypt_with_their_own_nonces_and_without_writing_to_the_log() {
    String body = Json.write(Map.of("plaintext", PLAINTEXT));
    List<Reply> replies = new ArrayList<>(operator.race("POST", "transit/encrypt/k", body));
    long afterRegistrations = settledState().revision();

    for (int i = 0; i < 6; i++) {
      replies.add(operator.post("transit/encrypt/k", "plaintext", PLAINTEXT));
      replies.add(operator.post("transit/datakey/wrapped/k"));
      replies.add(operator.post("transit/rewrap/k", "ciphertext", encrypt("k")));
      decrypt("k", encrypt("k")).expect(200, PLAINTEXT);
    }

    assertThat(settledState().revision()).isEqualTo(afterRegistrations);
    assertThat(replies)
        .map(reply -> envelopeOf(reply.expect(200).text("data.ciphertext")).nonce())
        .doesNotHaveDuplicates();
  }

  @Test
  void a_lagging_member_refuses_a_version_as_soon_as_the_minimum_is_raised() {
    String body = Json.write(Map.of("ciphertext", encrypt("k")));
    operator.post("transit/keys/k/rotate").expect(200);
    operator.race("POST", "transit/decrypt/k", body).forEach(reply -> reply.expect(200, PLAINTEXT));
    TransitKey.Update raise =
        new TransitKey.Update(
            Optional.empty(),
            Optional.of(2L),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Command command = new TransitChange.Configure(name("k"), raise);

    api.pauseFollowers(Duration.ofSeconds(1));
    api.commit(List.of(command));

    operator.race("POST", "transit/decrypt/k", body).forEach(reply -> reply.expect(400, "too old"));
  }

  @Test
  void associated_data_must_match_and_survives_a_rewrap() {
    String first =
        operator
            .post("transit/encrypt/k", "plaintext", PLAINTEXT, "associated_data", "YQ==")
            .text("data.ciphertext");
    operator.post("transit/keys/k/rotate").expect(200);

    operator.post("transit/rewrap/k", "ciphertext", first).expect(400, NOT_AUTHENTIC);
    Reply rewrapped =
        operator.post("transit/rewrap/k", "ciphertext", first, "associated_data", "YQ==");

    assertThat(rewrapped.expect(200, "vault:v2:", "\"key_version\":2").body())
        .doesNotContain(PLAINTEXT);
    for (String ciphertext : List.of(first, rewrapped.text("data.ciphertext"))) {
      decrypt("k", ciphertext).expect(400, NOT_AUTHENTIC);
      operator
          .post("transit/decrypt/k", "ciphertext", ciphertext, "associated_data", "Yg==")
          .expect(400, NOT_AUTHENTIC);
      operator
          .post("transit/decrypt/k", "ciphertext", ciphertext, "associated_data", "YQ==")
          .expect(200, PLAINTEXT);
    }
  }

  @Test
  void a_ciphertext_decrypts_only_under_its_own_mount_key_and_version() {
    operator.post("sys/mounts/other", "type", "transit").expect(204);
    String own = encrypt("k");
    operator.post("transit/keys/k/rotate").expect(200);
    String ofVersion2 = encrypt("k");
    String ofOtherMount =
        operator.post("other/encrypt/k", "plaintext", PLAINTEXT).text("data.ciphertext");

    for (String foreign : List.of(ofVersion2, encrypt("other"), ofOtherMount)) {
      Envelope it = envelopeOf(foreign);
      Envelope relabeled =
          new Envelope(envelopeOf(own).dek(), it.salt(), it.nonce(), it.ciphertext());

      decrypt("k", asVersion1(it.bytes())).expect(400, NOT_AUTHENTIC);
      decrypt("k", asVersion1(relabeled.bytes())).expect(400, NOT_AUTHENTIC);
    }
    decrypt("k", own).expect(200, PLAINTEXT);
  }

  @Test
  void a_batch_cannot_pass_off_one_version_as_another_that_it_has_already_used() {
    String old = encrypt("k");
    operator.post("transit/keys/k/rotate").expect(200);
    List<?> items =
        List.of(Map.of("ciphertext", old), Map.of("ciphertext", old.replace(":v1:", ":v2:")));

    Reply reply = operator.post("transit/decrypt/k", "batch_input", items);

    assertThat(results(reply, "plaintext")).containsExactly(PLAINTEXT, "null");
  }

  @Test
  void the_envelopes_of_values_and_of_transit_keys_do_not_decrypt() {
    operator.send("PUT", "values/a", "s3cret").expect(204);
    State state = settledState();
    ValueName value = new ValueName("a");
    Bytes ofValue =
        ValueTable.envelope(
                state, value, ValueTable.history(state, value).orElseThrow().versions().get(0))
            .orElseThrow();
    KeyMaterial material = TransitTable.version(state, name("k"), 1).orElseThrow().material();
    Map<Bytes, byte[]> contexts =
        Map.of(
            ofValue,
            value.toBytes().toArray(),
            material.envelope(),
            KeyMaterial.context(name("k"), material.id()));

    contexts.forEach(
        (envelope, context) ->
            operator
                .post(
                    "transit/decrypt/k",
                    "ciphertext",
                    asVersion1(envelope),
                    "associated_data",
                    base64(context))
                .expect(400, NOT_AUTHENTIC));
  }

  @Test
  void a_malformed_ciphertext_is_refused_with_the_reason() {
    String valid = encrypt("k");

    decrypt("k", "").expect(400, "missing ciphertext");
    decrypt("k", valid.substring(1)).expect(400, "invalid ciphertext: no prefix");
    decrypt("k", "vault:v1").expect(400, "wrong number of fields");
    decrypt("k", valid.replace(":v1:", ":v-1:")).expect(400, "version must be a whole number");
    decrypt("k", valid.replace(":v1:", ":v2:")).expect(400, "version is too new");
    decrypt("k", valid + "!").expect(400, "failed to base64-decode ciphertext");
    decrypt("k", asVersion1(bytesOf(valid).prefix(10))).expect(400, NOT_AUTHENTIC);
    decrypt("none", valid).expect(400, "encryption key not found");
  }

  @Test
  void a_data_key_is_revealed_only_on_request_and_decrypts_later() {
    Reply revealed = operator.post("transit/datakey/plaintext/k", "bits", 512).expect(200);
    Reply wrapped = operator.post("transit/datakey/wrapped/k").expect(200);

    assertThat(Base64.getDecoder().decode(revealed.text("data.plaintext"))).hasSize(64);
    decrypt("k", revealed.text("data.ciphertext")).expect(200, revealed.text("data.plaintext"));
    assertThat(wrapped.field("data.plaintext")).isNull();
    assertThat(bytesOf(wrapped.text("data.ciphertext")).length()).isEqualTo(Envelope.lengthOf(32));
    operator.post("transit/datakey/wrapped/k", "bits", 64).expect(400, "128, 256 or 512");
    operator.post("transit/datakey/wrapped/none").expect(400, "encryption key not found");
  }

  @Test
  void a_bad_item_fails_on_its_own_and_determines_the_status() {
    List<?> plaintexts =
        List.of(
            Map.of("plaintext", "!", "reference", "a"),
            Map.of("plaintext", PLAINTEXT, "reference", "b"),
            Map.of("plaintext", PLAINTEXT, "nonce", "YQ=="),
            Map.of("plaintext", PLAINTEXT, "key_version", 2),
            "no object");
    Reply encrypted = operator.post("transit/encrypt/k", "batch_input", plaintexts).expect(400);
    assertThat(results(encrypted, "reference")).containsExactly("a", "b", "", "", "");
    assertThat(results(encrypted, "error"))
        .map("null"::equals)
        .containsExactly(false, true, false, false, false);

    Map<String, String> good = Map.of("ciphertext", results(encrypted, "ciphertext").get(1));
    Map<String, String> bad = Map.of("ciphertext", encrypt("other"));
    String code = "partial_failure_response_code";
    operator.post("transit/decrypt/k", "batch_input", List.of(good), code, 207).expect(200);
    operator.post("transit/decrypt/k", "batch_input", List.of(bad, good)).expect(400, PLAINTEXT);
    operator.post("transit/decrypt/k", "batch_input", List.of(bad, good), code, 207).expect(207);
    operator.post("transit/decrypt/k", "batch_input", List.of(bad), code, 207).expect(400);
    operator.post("transit/decrypt/k", "batch_input", List.of(good), code, 204).expect(400, code);
    operator.post("transit/decrypt/k", "batch_input", List.of(good), code, 205).expect(400, code);
    operator
        .post("transit/rewrap/k", "batch_input", List.of(bad, good))
        .expect(200, NOT_AUTHENTIC, "vault:v1:");
  }

  @Test
  void a_batch_has_1_to_1000_items() {
    Map<String, String> item = Map.of("plaintext", "");

    Reply full = operator.post("transit/encrypt/k", "batch_input", Collections.nCopies(1000, item));

    assertThat(results(full.expect(200), "ciphertext")).hasSize(1000).doesNotHaveDuplicates();
    for (Object batch : List.of(Collections.nCopies(1001, item), List.of(), item)) {
      operator.post("transit/encrypt/k", "batch_input", batch).expect(400, "1 to 1000");
    }
  }

  @Test
  void a_plaintext_is_refused_if_its_ciphertext_might_be_too_large_to_decrypt() {
    String largest = base64(new byte[1 << 20]);

    operator.post("transit/encrypt/k", "plaintext", largest).expect(200);
    operator
        .post("transit/encrypt/k", "plaintext", largest, "associated_data", "YQ==")
        .expect(400, "1 MiB");
  }

  @Test
  void encrypting_needs_update_on_an_existing_key_and_create_on_a_missing_one() {
    Client updater = with("transit/encrypt/*", UPDATE);
    updater.post("transit/encrypt/k", "plaintext", PLAINTEXT).expect(200);
    updater.post("transit/encrypt/new", "plaintext", PLAINTEXT).expect(403, "grants create");
    operator.get("transit/keys/new").expect(404);

    Client creator = with("transit/encrypt/*", CREATE);
    creator.post("transit/encrypt/k", "plaintext", PLAINTEXT).expect(403, "grants update");
    creator.post("transit/encrypt/new", "plaintext", PLAINTEXT).expect(200);
  }

  @Test
  void of_the_requests_that_race_to_create_a_key_all_but_one_need_update() {
    String body = Json.write(Map.of("plaintext", PLAINTEXT));

    assertThat(with("transit/encrypt/*", CREATE).race("POST", "transit/encrypt/a", body))
        .map(Reply::status)
        .containsExactlyInAnyOrder(200, 403, 403);
    for (Reply reply :
        with("transit/encrypt/*", CREATE, UPDATE).race("POST", "transit/encrypt/b", body)) {
      decrypt("b", reply.expect(200, "vault:v1:").text("data.ciphertext")).expect(200, PLAINTEXT);
    }
  }

  @Test
  void the_audit_log_names_the_key_and_holds_no_content() {
    int before = api.auditLog().size();
    String ciphertext = encrypt("new");
    decrypt("new", ciphertext).expect(200);
    decrypt("new", encrypt("k")).expect(400);
    String dataKey = operator.post("transit/datakey/plaintext/new").text("data.plaintext");

    assertThat(api.auditLog()).hasSize(before + 6);
    assertThat(api.auditLog())
        .filteredOn(record -> record.resources().equals(List.of("transit/keys/new")))
        .map(record -> record.operation() + " " + record.outcome())
        .containsExactlyInAnyOrder(
            "transit.encrypt " + AuditRecord.STARTED,
            "transit.encrypt ok",
            "transit.decrypt ok",
            "transit.decrypt INTEGRITY",
            "transit.datakey ok");
    assertThat(api.auditLog().toString()).doesNotContain(PLAINTEXT, ciphertext, dataKey);
  }

  @Test
  void no_error_quotes_the_request() {
    String secret = "S3CRET!";

    assertThat(
            List.of(
                operator.post("transit/encrypt/k", "plaintext", secret),
                operator.post("transit/encrypt/k", "plaintext", "", "associated_data", secret),
                operator.post(
                    "transit/encrypt/k",
                    "batch_input",
                    List.of(Map.of(secret, secret, "plaintext", ""))),
                decrypt("k", secret),
                decrypt("k", "vault:v" + secret + ":")))
        .allSatisfy(reply -> assertThat(reply.expect(400).body()).doesNotContain(secret));
  }

  @Test
  void a_name_in_the_body_does_not_select_the_key() {
    String ciphertext =
        operator
            .post("transit/encrypt/k", "name", "a", "plaintext", PLAINTEXT)
            .text("data.ciphertext");

    operator
        .post("transit/decrypt/k", "name", "b", "ciphertext", ciphertext)
        .expect(200, PLAINTEXT);
  }
}
