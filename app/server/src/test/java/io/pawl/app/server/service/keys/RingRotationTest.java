// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.server.http.InMemoryApi;
import io.pawl.app.server.http.InMemoryApi.Client;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.Register;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Automatic rotation of the key ring on three members, in virtual time. */
final class RingRotationTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  @Test
  void both_keys_rotate_once_per_period_until_the_schedule_is_turned_off() {
    schedule(2 * HOUR.toSeconds());
    advanceHours(1);
    api.runJobs();
    assertThat(ring().keys()).hasSize(2);

    advanceHours(1);
    api.runJobsOnRivalLeaders();
    api.runJobs();
    assertThat(ring().keys())
        .extracting(RingKey::purpose)
        .containsExactlyInAnyOrder(Purpose.STORAGE, Purpose.STORAGE, Purpose.RAFT, Purpose.RAFT);

    schedule(0);
    advanceHours(3);
    api.runJobs();
    assertThat(ring().keys()).hasSize(4);
  }

  @ParameterizedTest
  @EnumSource
  void a_key_rotates_once_before_its_epochs_run_out(Purpose purpose) {
    DekId old = ring().active(purpose).id();
    register(old, 0xfeff);
    api.runJobs();
    assertThat(ring().keys()).hasSize(2);

    register(old, 0xff00);
    api.runJobsOnRivalLeaders();
    assertThat(ring().keys()).hasSize(3);
    assertThat(ring().active(purpose).id()).isNotEqualTo(old);
  }

  private void schedule(long seconds) {
    operator.send("PUT", "keys/schedule", "{\"period_seconds\": " + seconds + "}").expect(200);
  }

  private void advanceHours(int hours) {
    for (int i = 0; i < hours; i++) {
      api.advance(HOUR);
    }
  }

  private void register(DekId key, int epoch) {
    api.commit(List.of(new Register(KeyFixtures.registration(key, epoch))));
  }

  private KeyRing ring() {
    return KeyTable.ring(api.states().get(0)).orElseThrow();
  }
}
