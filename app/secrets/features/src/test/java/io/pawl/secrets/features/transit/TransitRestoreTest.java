// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KeyChange.Rotate;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.features.transit.state.TransitVersion;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup may lack the latest epochs of a version, so a restored version only decrypts. */
class TransitRestoreTest {
  private static final String PLAINTEXT = "aGk=";

  private final InMemoryApi api = new InMemoryApi(List.of(TRANSIT));
  private final Client operator = api.operator;

  /** A ciphertext of version 1. */
  private final String original;

  TransitRestoreTest() {
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
    original = encrypt();
  }

  /** Loses the key, and gets it back from a backup. */
  private void restore() {
    Bytes backup = InMemoryRestore.backUp(api);
    operator.send("DELETE", "sys/mounts/transit", "").expect(204);
    InMemoryRestore.run(api, backup, /* keepTokens= */ false);
  }

  private String encrypt() {
    return ciphertext(operator.post("transit/encrypt/k", "plaintext", PLAINTEXT));
  }

  private static String ciphertext(Reply reply) {
    return reply.expect(200).text("data.ciphertext");
  }

  private static DekId keyOf(String ciphertext) {
    String envelope = ciphertext.substring(ciphertext.lastIndexOf(':') + 1);
    return Envelope.key(Bytes.wrap(Base64.getDecoder().decode(envelope))).orElseThrow();
  }

  private List<Reply> race(String endpoint, Map<String, Object> fields) {
    return operator.race("POST", "transit/" + endpoint + "/k", Json.write(fields));
  }

  private void assertDecrypts(String ciphertext) {
    race("decrypt", Map.of("ciphertext", ciphertext)).forEach(it -> it.expect(200, PLAINTEXT));
  }

  private void assertDoesNotEncrypt(long version) {
    race("encrypt", Map.of("plaintext", PLAINTEXT, "key_version", version))
        .forEach(reply -> reply.expect(400, "restored from a backup"));
    race("rewrap", Map.of("ciphertext", original, "key_version", version))
        .forEach(reply -> reply.expect(400, "restored from a backup"));
    race("datakey/wrapped", Map.of("key_version", version))
        .forEach(reply -> reply.expect(400, "restored from a backup"));
  }

  private String latestVersion() {
    return operator.get("transit/keys/k").expect(200).text("data.latest_version");
  }

  @Test
  void decrypting_needs_no_new_version() {
    restore();

    assertDecrypts(original);
    assertThat(latestVersion()).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"encrypt", "rewrap", "datakey/plaintext"})
  void members_that_race_to_encrypt_add_exactly_one_version(String endpoint) {
    restore();

    List<Reply> replies =
        race(
            endpoint,
            switch (endpoint) {
              case "encrypt" -> Map.of("plaintext", PLAINTEXT);
              case "rewrap" -> Map.of("ciphertext", original);
              default -> Map.of();
            });

    assertThat(replies)
        .map(TransitRestoreTest::ciphertext)
        .allMatch(ciphertext -> ciphertext.startsWith("vault:v2:"))
        .map(TransitRestoreTest::keyOf)
        .doesNotContain(keyOf(original));
    assertThat(latestVersion()).isEqualTo("2");
    assertThat(api.auditLog())
        .as("the members that proposed a version")
        .filteredOn(record -> record.outcome().equals(AuditRecord.STARTED))
        .filteredOn(record -> record.operation().startsWith("transit."))
        .hasSizeGreaterThan(2); // One created the key, and at least two raced.
  }

  @Test
  void a_rotation_after_the_restore_counts_as_the_new_version() {
    restore();

    operator.post("transit/keys/k/rotate").expect(200);

    assertThat(encrypt()).startsWith("vault:v2:");
  }

  @Test
  void a_restored_version_does_not_encrypt_even_if_it_is_named() {
    restore();

    assertDoesNotEncrypt(1);
  }

  @Test
  void a_restored_version_accepts_no_registration_by_hand() {
    register(keyOf(original), 0).expect(200);

    restore();

    register(keyOf(original), 1).expect(409, "KEY_UNKNOWN");
    register(keyOf(encrypt()), 1).expect(200);
  }

  /** Key ids are random, so one from a backup may have been given to another key. */
  @Test
  void deleting_a_restored_version_keeps_the_writers_of_a_storage_key_with_its_id() {
    DekId id = keyOf(original);
    operator.post("transit/keys/k/config", "deletion_allowed", true).expect(200);
    register(id, 0).expect(200);
    Bytes backup = InMemoryRestore.backUp(api);
    operator.send("DELETE", "transit/keys/k", "").expect(204);
    rotateStorageKeyTo(id);
    register(id, 7).expect(200);
    InMemoryRestore.run(api, backup, /* keepTokens= */ false);

    operator.send("DELETE", "transit/keys/k", "").expect(204);

    register(id, 0).expect(409, "EPOCH_ROLLBACK");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_restored_version_with_the_id_of_a_live_one_does_not_share_its_writers(
      boolean deleteLiveFirst) {
    DekId id = keyOf(original);
    operator.post("transit/keys/k/config", "deletion_allowed", true).expect(200);
    Bytes backup = InMemoryRestore.backUp(api);
    TransitVersion old = TransitTable.allVersions(api.states().get(0)).toList().get(0);
    operator.send("DELETE", "transit/keys/k", "").expect(204);
    TransitName live = new TransitName(old.name().mount(), "live");
    api.commit(List.of(new TransitChange.Create(live, 0, old.material())));
    operator.post("transit/keys/live/config", "deletion_allowed", true).expect(200);
    register(id, 7).expect(200);

    InMemoryRestore.run(api, backup, /* keepTokens= */ false);

    if (deleteLiveFirst) {
      operator.send("DELETE", "transit/keys/live", "").expect(204);
    }
    assertDecrypts(original);
    assertDoesNotEncrypt(1);
    operator.send("DELETE", "transit/keys/k", "").expect(204);
    register(id, 0).expect(409, deleteLiveFirst ? "KEY_UNKNOWN" : "EPOCH_ROLLBACK");
  }

  private void rotateStorageKeyTo(DekId id) {
    Entropy entropy = new SystemEntropy();
    KeyBinding binding = new KeyBinding(InMemoryMember.CLUSTER, id, Purpose.STORAGE);
    WrappedKey key =
        new WrappedKey(id, new InMemoryKek(1).wrap(binding, SecretBytes.filledBy(entropy::fill)));
    Registration proposer =
        new Registration(
            id, NodeId.of(new NodeName("n1")), new LocalEpoch(0), entropy.incarnation());
    api.commit(
        List.of(new Rotate(new CreatedAt(1), Purpose.STORAGE, key, proposer, Optional.empty())));
  }

  private Reply register(DekId key, int epoch) {
    return operator.post(
        "writers/app", "key", key.value(), "epoch", epoch, "incarnation", "ab".repeat(16));
  }

  @Test
  void a_second_restore_needs_another_new_version() {
    restore();
    String second = encrypt();

    restore();

    assertDoesNotEncrypt(1);
    assertDoesNotEncrypt(2);
    assertThat(encrypt()).startsWith("vault:v3:");
    List.of(original, second, encrypt()).forEach(this::assertDecrypts);
  }
}
