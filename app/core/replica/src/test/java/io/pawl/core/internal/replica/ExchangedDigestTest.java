// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static io.pawl.core.internal.replica.TestStates.CLUSTER;
import static io.pawl.core.internal.replica.TestStates.KEK;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.SecretBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The digest that members exchange tells nothing to someone without the raft key.
final class ExchangedDigestTest {
  private final StoreApplier one = newMember();
  private final StoreApplier other = newMember();
  private final UnwrappedKeys keys = new UnwrappedKeys(KEK, new Keystore(CLUSTER));

  @BeforeEach
  void bootstrapBoth() {
    KeyChange.Bootstrap bootstrap = TestStates.firstKeys(KEK, ClusterVersion.SUPPORTED);
    TestStates.apply(one, bootstrap);
    TestStates.apply(other, bootstrap);
    keys.load(ringOf(one));
  }

  @Test
  void members_agree_on_an_entry_even_if_only_one_has_applied_a_later_rotation() {
    KeyChange.Rotate rotation = TestStates.rotation(3, Purpose.RAFT);
    TestStates.apply(one, rotation);
    keys.load(ringOf(one));
    assertAgreeAt(1);

    TestStates.apply(other, rotation);

    assertAgreeAt(2);
  }

  @Test
  void the_same_state_has_another_digest_under_another_key() {
    Keystore guessed = new Keystore(CLUSTER);
    guessed.add(
        new KeyBinding(CLUSTER, ringOf(one).activeRaft(), Purpose.RAFT),
        SecretBytes.filledBy(TestStates.ENTROPY::fill));

    assertThat(one.keyedDigestAt(1, guessed))
        .isPresent()
        .isNotEqualTo(one.keyedDigestAt(1, keys.keystore()));
  }

  @Test
  void a_member_without_the_key_has_no_digest() {
    TestStates.apply(one, TestStates.rotation(3, Purpose.RAFT));

    assertThat(one.keyedDigestAt(2, keys.keystore())).isEmpty();
  }

  private void assertAgreeAt(long index) {
    assertThat(one.keyedDigestAt(index, keys.keystore()))
        .isPresent()
        .isEqualTo(other.keyedDigestAt(index, keys.keystore()));
  }

  private static StoreApplier newMember() {
    return new StoreApplier(CLUSTER, TestStates.newStore(), KEK::unwrap);
  }

  private static KeyRing ringOf(StoreApplier member) {
    return KeyRing.storedIn(member.state()).orElseThrow();
  }
}
