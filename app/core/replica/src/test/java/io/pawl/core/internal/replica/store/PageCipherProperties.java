// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/// What the ciphertext of pages reveals.
final class PageCipherProperties {
  private static final Bytes NAME = Pager.nameOf(1);

  /// A machine that was cloned with its memory, and crashed, has the same header and the same ID.
  @Property(tries = 50)
  void two_pages_share_no_keystream_even_without_randomness(
      @ForAll @IntRange(min = 0, max = 511) int differsAt) {
    byte[] one = new byte[512];
    byte[] other = one.clone();
    other[differsAt] = 1;

    byte[] first = cipher(Bytes.EMPTY).encrypt(NAME, one);
    byte[] second = cipher(Bytes.EMPTY).encrypt(NAME, other);

    assertThat(IntStream.range(0, first.length).filter(i -> first[i] == second[i]).count())
        .as("The bytes that both ciphertexts have in common")
        .isLessThan(32);
  }

  @Property(tries = 50)
  void a_length_is_revealed_only_as_a_multiple_of_512_bytes(
      @ForAll @IntRange(min = 1, max = 5000) int length) {
    int revealed = cipher(Bytes.EMPTY).encrypt(NAME, new byte[length]).length;

    assertThat(revealed - PageCipher.TAG_BYTES).isEqualTo((length + 511) / 512 * 512);
  }

  @Example
  void the_engine_sees_no_key_and_no_value() {
    ModelStore model = new ModelStore();
    model.commit(Map.of(Bytes.utf8("spare key"), Optional.of(Bytes.utf8("flowerpot"))));
    model.commit(Map.of(Bytes.utf8("large"), Optional.of(Bytes.utf8("flowerpot".repeat(99)))));
    model.sync();

    TestStates.rows(model.disk.engineRows())
        .forEach((name, row) ->
            assertThat(new String(name.concat(row).toArray(), StandardCharsets.ISO_8859_1))
                .doesNotContain("spare key", "flowerpot"));
  }

  private static PageCipher cipher(Bytes header) {
    try (SecretBytes key = SecretBytes.filledBy(bytes -> Arrays.fill(bytes, (byte) 7))) {
      return new PageCipher(key, header);
    }
  }
}
