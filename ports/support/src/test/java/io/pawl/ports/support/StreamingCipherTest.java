// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StreamingCipherTest {
  private static final int SEGMENT_BYTES = 64 << 10;

  private final SystemEntropy entropy = new SystemEntropy();
  private final SecretBytes key = SecretBytes.filledBy(entropy::fill);
  private final StreamingCipher cipher = new StreamingCipher(key, Bytes.utf8("snapshot"));

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 70_000})
  void a_stream_decrypts_to_its_plaintext(int length) throws IOException {
    byte[] random = new byte[length];
    new Random(1).nextBytes(random);
    Bytes plaintext = Bytes.wrap(random);

    Bytes ciphertext = encrypt(plaintext);

    assertThat(decrypt(cipher, ciphertext)).isEqualTo(plaintext);
  }

  @Test
  void no_two_streams_have_the_same_ciphertext() throws IOException {
    assertThat(encrypt(Bytes.EMPTY)).isNotEqualTo(encrypt(Bytes.EMPTY));
  }

  @Test
  void a_stream_needs_its_own_key_and_associated_data() throws IOException {
    Bytes ciphertext = encrypt(Bytes.utf8("rows"));
    StreamingCipher otherKey =
        new StreamingCipher(SecretBytes.filledBy(entropy::fill), Bytes.utf8("snapshot"));
    StreamingCipher otherFormat = new StreamingCipher(key, Bytes.utf8("spool"));

    assertThatIOException().isThrownBy(() -> decrypt(otherKey, ciphertext));
    assertThatIOException().isThrownBy(() -> decrypt(otherFormat, ciphertext));
  }

  @Test
  void a_stream_that_ends_after_a_complete_segment_is_rejected() throws IOException {
    Bytes truncated = encrypt(Bytes.wrap(new byte[SEGMENT_BYTES])).prefix(SEGMENT_BYTES);

    assertThatIOException().isThrownBy(() -> decrypt(cipher, truncated));
  }

  @Test
  void a_read_error_does_not_pass_for_tampering() throws IOException {
    InputStream unreadable = InputStream.nullInputStream();
    unreadable.close();

    assertThatThrownBy(() -> cipher.decrypt(unreadable).read())
        .isInstanceOf(UncheckedIOException.class);
  }

  private Bytes encrypt(Bytes plaintext) throws IOException {
    ByteArrayOutputStream ciphertext = new ByteArrayOutputStream();
    try (OutputStream out = cipher.encrypt(ciphertext)) {
      out.write(plaintext.toArray());
    }
    return Bytes.wrap(ciphertext.toByteArray());
  }

  private static Bytes decrypt(StreamingCipher cipher, Bytes ciphertext) throws IOException {
    return Bytes.wrap(
        cipher.decrypt(new ByteArrayInputStream(ciphertext.toArray())).readAllBytes());
  }
}
