// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.INCARNATION;
import static io.pawl.domain.seal.SealFixtures.NODE;
import static io.pawl.domain.seal.SealFixtures.registration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Registration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReceiptsTest {
  private static final LocalEpoch EPOCH_7 = new LocalEpoch(7);

  private final Receipts receipts = new Receipts(SealFixtures.CLUSTER);

  /// The registry accepts a replay, so only this check stops a process from restarting its counter.
  /// Another node in the same slot, or another incarnation, would get the same nonces too.
  @Test
  void an_epoch_cannot_be_redeemed_twice_or_after_a_later_one() {
    receipts.redeem(registration(7), 1);

    for (Registration duplicate :
        List.of(
            registration(7),
            registration(6),
            new Registration(DEK, new NodeId(0x1_abcd), EPOCH_7, INCARNATION),
            new Registration(DEK, NODE, EPOCH_7, new Incarnation(3, 5)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> receipts.redeem(duplicate, 2))
          .withMessageStartingWith("Epoch 7 has already been redeemed");
    }
  }

  @Test
  void each_epoch_key_and_slot_gets_its_own_sequence() {
    receipts.redeem(registration(7), 1);

    for (Registration other :
        List.of(
            registration(8),
            new Registration(new DekId(8), NODE, EPOCH_7, INCARNATION),
            new Registration(DEK, new NodeId(0xabce), EPOCH_7, INCARNATION))) {
      Nonce first = receipts.redeem(other, 2).next();
      assertThat(first).isEqualTo(new Nonce(other.node().slot(), other.epoch(), 1));
    }
  }

  @Test
  void redeeming_requires_a_revision() {

    assertThatIllegalArgumentException().isThrownBy(() -> receipts.redeem(registration(7), 0));
  }
}
