// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.CLUSTER;
import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.wire.Bytes;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class KeystoreTest {
  private static final KeyBinding BINDING = new KeyBinding(CLUSTER, DEK, Purpose.STORAGE);
  private static final KeyBinding OTHER_BINDING =
      new KeyBinding(CLUSTER, new DekId(DekId.MAX), Purpose.RAFT);

  private final Keystore keys = new Keystore(CLUSTER);

  @Test
  void adding_a_key_is_idempotent_but_reusing_its_id_or_material_is_a_conflict() {
    keys.add(BINDING, secret(1));
    keys.add(BINDING, secret(1));

    assertConflict(BINDING, 2);
    assertConflict(new KeyBinding(CLUSTER, DEK, Purpose.RAFT), 1);
    assertConflict(OTHER_BINDING, 1);
    assertThat(keys.contains(BINDING.id())).isTrue();
    assertThat(keys.contains(OTHER_BINDING.id())).isFalse();
    assertThat(keys).as("prints only ids").hasToString("Keystore[7]");
  }

  private void assertConflict(KeyBinding binding, int fill) {
    Fault fault = catchThrowableOfType(Fault.class, () -> keys.add(binding, secret(fill)));

    assertThat(fault.sentinel()).isEqualTo(CoreError.KEY_CONFLICT);
  }

  @Test
  void a_removed_key_is_zeroed_and_unknown() {
    keys.add(BINDING, secret(1));
    SecretBytes stored = keys.get(DEK).secret();

    keys.remove(DEK);

    assertThat(stored).matches(secret(0)::isSameAs, "is zeroed");
    assertThat(keys.ids()).isEmpty();
  }

  @Test
  void a_key_that_is_retired_just_after_its_lookup_is_unknown() {
    keys.add(BINDING, secret(1));
    Keystore.Dek found = keys.get(DEK);
    assertThat(keys.ids()).containsExactly(DEK);

    keys.remove(DEK);

    assertThatThrownBy(found::toArray).hasMessageStartingWith("KEY_UNKNOWN");
  }

  @Test
  void a_keystore_copies_its_keys_and_zeroes_them_on_close() {
    try (SecretBytes original = secret(1)) {
      keys.add(BINDING, original);
    }
    SecretBytes stored = keys.get(DEK).secret();
    assertThat(stored).matches(secret(1)::isSameAs, "is a copy");

    keys.close();

    assertThat(stored).matches(secret(0)::isSameAs, "is zeroed");
    assertThatThrownBy(() -> keys.get(DEK)).hasMessageStartingWith("NODE_NOT_READY");
    assertThatIllegalStateException().isThrownBy(() -> keys.add(BINDING, secret(1)));
  }

  /// Holds the keystore's monitor, as a concurrent [Keystore#add] would.
  @Test
  void sealing_and_opening_do_not_block_while_a_key_is_added() {
    byte[] plaintext = {1, 2, 3};
    keys.add(BINDING, secret(1));
    Sealer sealer = new Sealer(keys, SealFixtures.sequence(), SealFixtures.RANDOM);

    synchronized (keys) {
      CompletableFuture<byte[]> opened =
          CompletableFuture.supplyAsync(
              () -> new Opener(keys).open(Bytes.wrap(sealer.seal(plaintext, plaintext)), plaintext),
              task -> new Thread(task, "reader").start());

      assertThat(opened.join()).isEqualTo(plaintext);
    }
  }

  @Test
  void a_key_is_copied_only_for_its_own_binding() {
    keys.add(BINDING, secret(1));

    assertThat(keys.copyOf(BINDING).orElseThrow().isSameAs(secret(1))).isTrue();
    assertThat(keys.copyOf(new KeyBinding(CLUSTER, DEK, Purpose.RAFT))).isEmpty();
    assertThat(keys.copyOf(OTHER_BINDING)).isEmpty();
  }
}
