// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Automatic rotation and re-encryption on three members, in virtual time. */
final class BackgroundKeyJobsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT));
  private final Client operator = api.operator;

  BackgroundKeyJobsTest() {
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
  }

  @Test
  void a_transit_key_rotates_once_when_its_period_has_passed_or_its_epochs_run_low() {
    operator.post("transit/keys/hourly", "auto_rotate_period", "1h").expect(200);
    operator.post("transit/keys/daily", "auto_rotate_period", "24h").expect(200);
    operator.post("transit/keys/manual").expect(200);
    operator.post("transit/keys/worn").expect(200);
    String ciphertext = encrypt("hourly");
    api.advance(HOUR);
    register(
        requireNonNull(Iterables.getLast(TransitTable.allVersions(state()).toList())).id(), 0xff00);

    api.runJobsOnRivalLeaders();
    api.runJobs();

    assertThat(TransitTable.allKeys(state()).toList())
        .extracting(key -> key.name().value() + ":" + key.latestVersion())
        .containsExactly("daily:1", "hourly:2", "manual:1", "worn:2");
    assertDecrypts("hourly", ciphertext);
    assertDecrypts("hourly", encrypt("hourly"));
  }

  @Test
  void reencryption_covers_every_mount_and_transit_key_and_survives_a_leader_change() {
    operator.post("sys/mounts/team", "type", "kv").expect(204);
    String large = "x".repeat(200_000);
    for (int i = 0; i < 5; i++) {
      operator.send("PUT", "values/" + i, large).expect(204);
    }
    operator.send("PUT", "values/a?mount=team", "team").expect(204);
    String ciphertext = encrypt("k");
    operator.post("transit/keys/k/rotate").expect(200);
    DekId old = ring().activeStorage();
    operator.post("keys", "purpose", "storage").expect(200);
    operator.get("keys").expect(200, "\"ciphertexts\":8");

    api.startJobs();
    for (int i = 0; i < 1000 && KeyTable.ciphertextsUnder(state(), old) == 8; i++) {
      api.advance(Duration.ofMillis(1));
    }
    api.deposeLeader();
    api.advance(Duration.ofSeconds(10));
    assertThat(KeyTable.ciphertextsUnder(state(), old)).isStrictlyBetween(2L, 8L);

    api.runJobs();
    assertThat(KeyTable.ciphertextsUnder(state(), old)).isZero();
    api.commit(List.of(new KeyChange.Retire(old)));
    operator.get("values/4").expect(200, large);
    operator.get("values/a?mount=team").expect(200, "team");
    assertDecrypts("k", ciphertext);
  }

  @Test
  void a_key_cannot_be_retired_while_a_transit_key_is_encrypted_under_it() {
    operator.post("transit/keys/k").expect(200);
    DekId old = ring().activeStorage();
    operator.post("keys", "purpose", "storage").expect(200);

    operator.post("keys/retire?key=" + old).expect(409, "KEY_IN_USE", "`pawl keys list`");
  }

  @Test
  void a_rekey_does_not_begin_until_the_data_of_a_removed_mount_is_gone() {
    operator.post("sys/mounts/team", "type", "kv").expect(204);
    operator.send("PUT", "values/alice?mount=team", "personal").expect(204);
    operator.send("DELETE", "sys/mounts/team", "").expect(204);

    operator.post("keys/rekey").expect(409, "REMOVAL_IN_PROGRESS");

    api.runJobs();
    // The next check fails, because members in memory cannot query each other.
    operator.post("keys/rekey").expect(409, "MEMBERS_NOT_READY");
    operator.post("keys/rekey?since=0").expect(400, "No rekey has begun");
  }

  private void register(DekId key, int epoch) {
    api.commit(
        List.of(
            new Register(
                new Registration(
                    key, new NodeId(1), new LocalEpoch(epoch), new Incarnation(1, 1)))));
  }

  private String encrypt(String key) {
    return operator
        .post("transit/encrypt/" + key, "plaintext", "aGk=")
        .expect(200)
        .text("data.ciphertext");
  }

  private void assertDecrypts(String key, String ciphertext) {
    operator.post("transit/decrypt/" + key, "ciphertext", ciphertext).expect(200, "aGk=");
  }

  private State state() {
    return api.states().get(0);
  }

  private KeyRing ring() {
    return KeyTable.ring(state()).orElseThrow();
  }
}
