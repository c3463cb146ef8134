// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyWrapTest {
  private static final Bytes NONCE = Bytes.ofHex("0102030405060708090a0b0c");
  private static final KeyBinding BINDING =
      new KeyBinding(new ClusterId(1, 2), new DekId(7), Purpose.STORAGE);

  private final SecretBytes kek = secret(1);
  private final SecretBytes dek = secret(2);
  private final WrappedDek wrapped = KeyWrap.wrap(kek, BINDING, dek, NONCE);

  @Test
  void unwrapping_requires_the_same_kek_and_binding() {
    assertThat(KeyWrap.unwrap(kek, BINDING, wrapped)).get().matches(dek::isSameAs, "is the DEK");
    assertThat(KeyWrap.unwrap(dek, BINDING, wrapped)).isEmpty();
    for (KeyBinding other :
        List.of(
            new KeyBinding(new ClusterId(1, 3), BINDING.id(), BINDING.purpose()),
            new KeyBinding(new ClusterId(2, 2), BINDING.id(), BINDING.purpose()),
            new KeyBinding(BINDING.cluster(), new DekId(8), BINDING.purpose()),
            new KeyBinding(BINDING.cluster(), BINDING.id(), Purpose.RAFT))) {
      assertThat(KeyWrap.unwrap(kek, other, wrapped)).isEmpty();
    }
  }

  @Test
  void a_corrupt_truncated_or_extended_key_does_not_unwrap() {
    byte[] bytes = wrapped.bytes().toArray();
    for (int i = 0; i < bytes.length; i++) {
      byte[] corrupt = bytes.clone();
      corrupt[i] ^= 1;
      assertThat(KeyWrap.unwrap(kek, BINDING, new WrappedDek(Bytes.wrap(corrupt)))).isEmpty();
      assertThat(KeyWrap.unwrap(kek, BINDING, new WrappedDek(wrapped.bytes().prefix(i)))).isEmpty();
    }
    Bytes longer = Bytes.wrap(Arrays.copyOf(bytes, 61));
    assertThat(KeyWrap.unwrap(kek, BINDING, new WrappedDek(longer))).isEmpty();
  }

  /// The expected value comes from an independent implementation.
  @Test
  void the_key_check_value_matches_a_known_answer() {
    assertThat(KeyWrap.id(kek)).isEqualTo("01d5fb12");
  }

  /// A closed KEK is reported even if the wrapped key is malformed.
  @Test
  void a_closed_kek_or_a_nonce_of_the_wrong_length_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KeyWrap.wrap(kek, BINDING, dek, Bytes.EMPTY));
    kek.close();
    assertThatIllegalStateException().isThrownBy(() -> KeyWrap.wrap(kek, BINDING, dek, NONCE));
    assertThatIllegalStateException()
        .isThrownBy(() -> KeyWrap.unwrap(kek, BINDING, WrappedDek.EMPTY));
  }
}
