// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static io.pawl.registry.Fixtures.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.WriterRegistry;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a writer does with its file and its nonces, against the domain's dispatch.
final class WriterTest {

  private final Path epochFile;

  WriterTest(@TempDir Path directory) {
    epochFile = directory.resolve("epoch");
  }

  @Test
  void a_message_decrypts_with_the_nonce_that_it_names()
      throws IOException, GeneralSecurityException {
    Writer.Message message = startAfterEpoch(7).encrypt(Bytes.utf8("hello"));

    Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
    gcm.init(
        Cipher.DECRYPT_MODE,
        KEY.aes(),
        new GCMParameterSpec(128, message.nonce().bytes().toArray()));
    assertThat(gcm.doFinal(message.ciphertext().toArray())).asString().isEqualTo("hello");
  }

  @Test
  void a_garbled_file_is_replaced_with_the_granted_epoch() throws IOException {
    Files.writeString(epochFile, "garbled");

    startAfterEpoch(7);

    assertThat(epochFile).hasContent("8");
  }

  @Test
  void the_epoch_does_not_wrap_around() {
    assertThatThrownBy(() -> startAfterEpoch(LocalEpoch.MAX))
        .hasMessageContaining("EPOCH_EXHAUSTED");
  }

  private Writer startAfterEpoch(int latest) throws IOException {
    Optional<WriterRow> row =
        Optional.of(WriterRow.first(Fixtures.registration("alpha", latest, 1)));
    return Writer.start(
        new NodeName("alpha"),
        epochFile,
        KEY.aes(),
        request -> WriterRegistry.decide(row, request));
  }
}
