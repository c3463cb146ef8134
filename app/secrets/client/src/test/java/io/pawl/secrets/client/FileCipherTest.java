// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.operator.ScriptedMember;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The member returns the same data key for every request, so the format alone must detect damage.
 */
final class FileCipherTest {
  private static final String HEADER = "pawl-file/1 k vault:v1:AA==\n";
  private static final int SEGMENT = 64 << 10;
  private static final int TAG = 16;
  private static final int STREAM_HEADER = 40;

  private final ScriptedMember member = ScriptedMember.start(FileCipherTest::dataKey);
  private final PawlClient pawl = PawlClient.connect(member.address());
  private final FileCipher cipher = pawl.fileCipher("transit", "k");

  private static void dataKey(HttpExchange request) throws IOException {
    // Without keep-alive, no response waits for a delayed TCP acknowledgment.
    request.getResponseHeaders().set("Connection", "close");
    ScriptedMember.json(
        request,
        200,
        "{\"data\": {\"plaintext\": \"%s\", \"ciphertext\": \"vault:v1:AA==\"}}"
            .formatted(Base64.getEncoder().encodeToString(new byte[32])));
  }

  @AfterEach
  void stop() {
    pawl.close();
    member.close();
  }

  private byte[] encrypt(byte[] plaintext) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    cipher.encrypt(new ByteArrayInputStream(plaintext), out, "context");
    return out.toByteArray();
  }

  private byte[] decrypt(byte[] file) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    cipher.decrypt(new ByteArrayInputStream(file), out, "context");
    return out.toByteArray();
  }

  private void assertRejected(byte[] file) {
    assertThatThrownBy(() -> decrypt(file))
        .isInstanceOfSatisfying(
            Fault.class,
            fault ->
                assertThat(fault.sentinel()).isIn(CoreError.INTEGRITY, CoreError.INPUT_MALFORMED));
  }

  @Test
  void lengths_around_a_segment_boundary_round_trip() throws IOException {
    int first = SEGMENT - STREAM_HEADER - TAG;
    for (int length : List.of(0, 1, first - 1, first, first + 1, first + SEGMENT - TAG)) {
      byte[] plaintext = new byte[length];
      new Random(length).nextBytes(plaintext);

      assertThat(decrypt(encrypt(plaintext))).isEqualTo(plaintext);
    }
  }

  @Test
  void every_modified_byte_and_every_truncation_or_extension_is_rejected() throws IOException {
    byte[] file = encrypt(new byte[1]);

    assertThat(file).startsWith(HEADER.getBytes(UTF_8));
    for (int i = 0; i < file.length; i++) {
      byte[] modified = file.clone();
      modified[i] ^= 1;
      assertRejected(modified);
      assertRejected(Arrays.copyOf(file, i));
    }
    assertRejected(Arrays.copyOf(file, file.length + 1));
  }

  @Test
  void a_file_that_lacks_whole_segments_is_rejected() throws IOException {
    byte[] file = encrypt(new byte[2 * SEGMENT]);

    assertRejected(Arrays.copyOf(file, HEADER.length() + SEGMENT));
    assertRejected(Arrays.copyOf(file, HEADER.length() + 2 * SEGMENT));
  }

  @Test
  void a_crafted_header_causes_no_request() {
    for (String key : List.of("other", "../../sys/policy/x", "k?x=")) {
      assertRejected(HEADER.replace(" k ", " " + key + " ").getBytes(UTF_8));
    }
    assertRejected(HEADER.replace("AA==", "A".repeat(512)).getBytes(UTF_8));

    assertThat(member.requests()).isEmpty();
  }

  @Test
  void a_request_fails_over_and_leaves_the_stream_open() throws IOException {
    try (ScriptedMember dying = ScriptedMember.start(ScriptedMember::disconnect);
        PawlClient client = PawlClient.connect(dying.address() + "," + member.address());
        OutputStream out = OutputStream.nullOutputStream()) {
      client.fileCipher("a/b/", "k").encrypt(InputStream.nullInputStream(), out, "");

      out.write(0);
      assertThat(dying.requests())
          .containsExactly("POST /v1/a/b/datakey/plaintext/k {}")
          .isEqualTo(member.requests());
    }
  }

  @Test
  void a_lost_response_is_not_an_unknown_outcome() {
    try (ScriptedMember dying = ScriptedMember.start(ScriptedMember::disconnect);
        PawlClient client =
            PawlClient.connect(
                ClientSettings.of(dying.address()).withTimeout(Duration.ofMillis(100)))) {
      FileCipher unavailable = client.fileCipher("transit", "k");

      assertThatThrownBy(
              () ->
                  unavailable.encrypt(
                      InputStream.nullInputStream(), OutputStream.nullOutputStream(), ""))
          .hasMessageStartingWith(LogError.NO_LEADER.name());
    }
  }
}
