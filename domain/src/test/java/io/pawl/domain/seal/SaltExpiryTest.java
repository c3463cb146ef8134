// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.CLUSTER;
import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.secret;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeSlot;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests when a {@link Sealer} replaces its salt. The fake's random bytes are constant, so two salts
 * differ only if they were generated at different times.
 */
class SaltExpiryTest {
  private static final byte[] PLAINTEXT = {1, 2, 3};
  private static final long SECOND = 1_000_000_000;

  private final Keystore keys = SealFixtures.keystore(CLUSTER, DEK, secret(1));
  private final FakeSaltSource salts = FakeSaltSource.of(Bytes.ofHex("5a".repeat(Salt.LENGTH)));
  private final Sealer sealer = new Sealer(keys, SealFixtures.sequence(), salts);

  /** Simulates a registry that has lost data and grants the same epoch repeatedly. */
  @Test
  void sessions_with_the_same_nonces_never_share_a_salt() {
    Nonce first = new Nonce(new NodeSlot(1), new LocalEpoch(7), 1);
    Set<Salt> used = new HashSet<>();
    for (int session = 0; session < 10; session++) {
      Sealer duplicate =
          new Sealer(keys, SealFixtures.sequenceAt(CLUSTER, DEK, first), SealFixtures.SALTS);

      assertThat(used.add(saltOf(duplicate))).isTrue();
    }
  }

  @Test
  void a_salt_is_not_regenerated_within_one_clock_tick() {
    sealer.seal(PLAINTEXT, PLAINTEXT);
    sealer.seal(PLAINTEXT, PLAINTEXT);

    assertThat(salts.fills()).isOne();
  }

  @Test
  void a_salt_expires_after_a_second() {
    salts.advance(5 * SECOND);
    Salt first = saltOf(sealer);

    salts.advance(SECOND - 1);
    assertThat(saltOf(sealer)).isEqualTo(first);
    salts.advance(1);
    assertThat(saltOf(sealer)).isNotEqualTo(first);
  }

  /** Simulates a process that is resumed on a host with a shorter uptime. */
  @Test
  void a_salt_expires_if_the_clock_moves_backward() {
    Salt first = saltOf(sealer);

    salts.advance(-1);

    assertThat(saltOf(sealer)).isNotEqualTo(first);
  }

  @Test
  void a_salt_expires_after_1024_nonces() {
    Salt first = saltOf(sealer);
    salts.advance(1);
    for (int value = 1; value < 1024; value++) {
      assertThat(saltOf(sealer)).isEqualTo(first);
    }

    assertThat(saltOf(sealer)).isNotEqualTo(first);
  }

  @Test
  void each_session_has_its_own_salt() {
    Salt first = saltOf(sealer);
    salts.advance(1);

    assertThat(saltOf(new Sealer(keys, SealFixtures.sequence(), salts))).isNotEqualTo(first);
    assertThat(saltOf(sealer)).isEqualTo(first);
  }

  /** A process and its clone may read the same random bytes. */
  @Test
  void the_same_random_bytes_yield_different_salts_at_different_times() {
    byte[] random = new byte[Salt.LENGTH];
    Arrays.fill(random, (byte) 0x5a);

    assertThat(Salt.mixed(random, 0)).hasToString("5a5a5a5a5a5a5a5a" + "5a5a5a5a");
    assertThat(Salt.mixed(random, 0xff)).hasToString("5a5a5a5a5a5a5aa5" + "5a5a5a5a");
  }

  private static Salt saltOf(Sealer sealer) {
    return SealFixtures.decode(sealer.seal(PLAINTEXT, PLAINTEXT)).salt();
  }
}
