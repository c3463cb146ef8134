// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.command.Console;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code pawl encrypt} and {@code pawl decrypt} against a node. */
final class FileCommandsTest {
  @TempDir private static Path home;
  private static TestNode node;

  /** Several segments long. */
  private final byte[] content = new byte[200_000];

  @TempDir private Path directory;
  private Path plain;
  private Path encrypted;
  private Path restored;

  @BeforeAll
  static void startNode() {
    node = new TestNode(home);
    node.engine = "mvstore";
    node.start();
    post("sys/mounts/transit", "{\"type\": \"transit\"}");
    post("transit/keys/k", "");
  }

  private static void post(String path, String body) {
    assertThat(node.http().send("POST", "/v1/" + path, body).statusCode()).isIn(200, 204);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @BeforeEach
  void encryptFile() throws IOException {
    new Random(1).nextBytes(content);
    plain = Files.write(directory.resolve("plain"), content);
    encrypted = directory.resolve("encrypted");
    restored = directory.resolve("restored");
    assertThat(pawl("encrypt", "--key=k", "--in=" + plain, "--out=" + encrypted))
        .isEqualTo(new Output(0, "", ""));
  }

  private static Output pawl(String... command) {
    return Output.of(
        Stream.concat(
                Stream.of(command), Stream.of("--addr", node.http().url(), Output.UNTIL_DEADLINE))
            .toArray(String[]::new));
  }

  private Output decrypt(String... options) {
    String[] command = {"decrypt", "--key=k", "--in=" + encrypted, "--out=" + restored};
    return pawl(ObjectArrays.concat(command, options, String.class));
  }

  @Test
  void a_file_decrypts_privately_after_a_rotation() throws IOException {
    post("transit/keys/k/rotate", "");

    assertThat(decrypt()).isEqualTo(new Output(0, "", ""));

    assertThat(restored).hasBinaryContent(content);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(restored)))
        .isEqualTo("rw-------");
    assertThat(directory.toFile().list()).containsOnly("plain", "encrypted", "restored");
  }

  @Test
  void a_damaged_file_or_another_context_exits_with_14_and_leaves_no_output() throws IOException {
    byte[] original = Files.readAllBytes(encrypted);
    byte[] otherDataKey = original.clone();
    otherDataKey[60] = (byte) (original[60] == 'A' ? 'B' : 'A');

    assertThat(decrypt("--context=other").code()).isEqualTo(14);
    for (byte[] damaged : List.of(Arrays.copyOf(original, 150_000), otherDataKey, content)) {
      Files.write(encrypted, damaged);
      assertThat(decrypt().code()).isEqualTo(14);
    }
    assertThat(directory.toFile().list()).containsOnly("plain", "encrypted");
  }

  @Test
  void neither_a_file_nor_a_dangling_link_is_replaced() throws IOException {
    Files.writeString(restored, "precious");
    assertThat(decrypt().err()).startsWith("FILE_EXISTS: ");
    assertThat(restored).hasContent("precious");

    Files.delete(restored);
    Files.createSymbolicLink(restored, directory.resolve("nowhere"));
    assertThat(decrypt().err()).startsWith("FILE_EXISTS: ");
  }

  @Test
  void a_read_error_leaves_a_piped_ciphertext_that_does_not_decrypt() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    InputStream failing = new SequenceInputStream(new ByteArrayInputStream(content), closed);
    ByteArrayOutputStream err = new ByteArrayOutputStream();

    try (OutputStream out = Files.newOutputStream(encrypted)) {
      Pawl.run(new Console(failing, out, err), "encrypt", "--key=k", "--addr=" + node.http().url());
    }

    assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("FILE_UNREADABLE: ");
    assertThat(Files.size(encrypted)).isGreaterThan(100_000);
    assertThat(decrypt().err()).startsWith("INTEGRITY: ");
  }

  @Test
  void a_missing_mount_or_key_says_what_to_run() {
    assertThat(pawl("encrypt", "--key=k", "--mount=none").err())
        .startsWith("MOUNT_UNKNOWN: ")
        .contains("none/ is not a transit mount");
    assertThat(pawl("encrypt", "--key=k", "--mount=secret").err()).startsWith("MOUNT_UNKNOWN: ");
    assertThat(pawl("encrypt", "--key=none").err())
        .startsWith("TRANSIT_KEY_UNKNOWN: transit/keys/none does not exist.")
        .contains("`pawl transit create ");
  }
}
