// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretBytesTest {
  private static final SecretAccess ACCESS = SecretAccess.granted();

  @AutoClose("shutdownNow")
  private final ExecutorService copier = Executors.newSingleThreadExecutor();

  @Test
  void a_secret_makes_defensive_copies() {
    byte[] bytes = new byte[SecretBytes.LENGTH];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (0xf0 + i);
    }
    byte[] input = bytes.clone();
    SecretBytes secret = SecretBytes.copyOf(input, ACCESS);

    Arrays.fill(input, (byte) 0);
    Arrays.fill(secret.toArray(ACCESS), (byte) 0);

    assertThat(secret.toArray(ACCESS)).isEqualTo(bytes);
    assertThat(SecretBytes.filledBy(array -> System.arraycopy(bytes, 0, array, 0, bytes.length)))
        .matches(secret::isSameAs, "is the same");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 31, 33})
  void a_secret_must_be_32_bytes_long(int length) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SecretBytes.copyOf(new byte[length], ACCESS));
  }

  @Test
  void the_buffer_is_zeroed_once_the_secret_is_generated() {
    List<byte[]> buffers = new ArrayList<>();

    SecretBytes secret =
        SecretBytes.filledBy(bytes -> {
          Arrays.fill(bytes, (byte) 7);
          buffers.add(bytes);
        });

    assertThat(secret.toArray(ACCESS)).containsOnly(7);
    assertThat(buffers).containsExactly(new byte[SecretBytes.LENGTH]);
  }

  @Test
  void the_buffer_is_zeroed_if_the_random_source_fails() {
    List<byte[]> buffers = new ArrayList<>();

    assertThatIllegalStateException()
        .isThrownBy(() ->
            SecretBytes.filledBy(bytes -> {
              bytes[0] = 7;
              buffers.add(bytes);
              throw new IllegalStateException("no entropy");
            }));
    assertThat(buffers).containsExactly(new byte[SecretBytes.LENGTH]);
  }

  @Test
  void a_closed_secret_is_zeroed() {
    SecretBytes secret = secret(7);

    secret.close();

    assertThat(secret).matches(secret(0)::isSameAs, "is zeroed");
    assertThatIllegalStateException().isThrownBy(() -> secret.toArray(ACCESS));
    assertThatIllegalStateException().isThrownBy(secret::copy);
  }

  /// A partly zeroed copy would be a weak key, and the caller would encrypt with it.
  @Test
  void a_copy_that_races_with_close_is_never_partly_zeroed() {
    for (int round = 0; round < 5000; round++) {
      SecretBytes secret = secret(7);
      CountDownLatch started = new CountDownLatch(1);
      CompletableFuture<byte[]> last =
          CompletableFuture.supplyAsync(() -> lastCopy(secret, started::countDown), copier);
      Uninterruptibles.awaitUninterruptibly(started);
      secret.close();
      assertThat(last.join()).containsOnly(7);
    }
  }

  private static byte[] lastCopy(SecretBytes secret, Runnable onFirstCopy) {
    byte[] last = secret.toArray(ACCESS);
    onFirstCopy.run();
    while (true) {
      try {
        last = secret.toArray(ACCESS);
      } catch (IllegalStateException closed) {
        return last;
      }
    }
  }

  @Test
  void secrets_that_differ_in_one_bit_are_not_the_same() {
    SecretBytes secret = secret(7);

    for (int bit = 0; bit < Byte.SIZE * SecretBytes.LENGTH; bit++) {
      byte[] bytes = secret.toArray(ACCESS);
      bytes[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      assertThat(secret.isSameAs(SecretBytes.copyOf(bytes, ACCESS))).isFalse();
    }
    assertThat(secret.isSameAs(secret.copy())).isTrue();
  }

  @Test
  void to_string_and_equals_do_not_depend_on_the_key_material() {
    assertThat(secret(7)).hasToString("SecretBytes").isNotEqualTo(secret(7));
  }
}
