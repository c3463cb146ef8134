// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.PawlClient;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.serve.TestDirectories;
import io.pawl.app.serve.TestNode;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the offline commands on a node's data directory. */
final class OfflineCommandsTest {
  private static final String SECRET = "distinctive-plaintext";

  @TempDir private static Path home;
  private static Path data;
  private static Path log;
  private static Output whileRunning;

  @TempDir private Path directory;

  /** Leaves three ciphertexts in a snapshot, and the same three plus a fourth in the log. */
  @BeforeAll
  static void populateDataDirectory() throws IOException {
    try (TestNode node = new TestNode(home).start();
        PawlClient pawl = PawlClient.connect(node.http().url())) {
      data = node.data;
      log = node.memberDirectory().resolve("log");
      pawl.put("app/a", SECRET).orThrow();
      pawl.put("app/a", SECRET + 2).orThrow();
      pawl.put("app/b", SECRET).orThrow();
      assertThat(pawl.takeSnapshot().index()).isPositive();
      pawl.put("app/c", SECRET).orThrow();
      whileRunning = Output.of("check-nonces", data.toString());
    }
  }

  @Test
  void the_nonce_check_counts_each_ciphertext_once_and_modifies_no_files() throws IOException {
    Map<Path, String> before = contents();

    Output check = Output.of("check-nonces", data.toString(), "--json");

    assertThat(check.out()).startsWith("{\"schema\":\"pawl.check-nonces/1\",\"envelopes\":4,");
    assertThat(check.out()).endsWith("\"repeated\":0,\"repetitions\":[],\"problems\":[]}\n");
    assertThat(check.code()).isZero();
    assertThat(Output.of("check-nonces", snapshot().toString()).out()).matches("(?s).*\\d+ +3\n");
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void the_nonce_check_detects_a_reused_nonce() throws IOException {
    Path copy = directory.resolve("copy");
    byte[] tampered = HexFormat.of().parseHex(envelope());
    tampered[tampered.length - 1] ^= 1;
    Files.write(directory.resolve("envelope"), tampered);
    TestDirectories.copy(snapshot().resolveSibling(""), copy);

    Output repeated = Output.of("check-nonces", directory.toString());

    assertThat(repeated.code()).isEqualTo(14);
    assertThat(repeated.out())
        .contains("reused nonce: key ", "value app/", " in " + copy, "NONCE_REPEATED: ")
        .doesNotContain(SECRET);
  }

  @Test
  void the_nonce_check_refuses_to_scan_a_running_node() {
    assertThat(whileRunning.code()).isEqualTo(11);
    assertThat(whileRunning.out()).contains("STORE_LOCKED: ");
  }

  @Test
  void the_nonce_check_reports_a_corrupt_file_and_scans_the_rest() throws IOException {
    TestDirectories.copy(data, directory.resolve("copy"));
    TestDirectories.corrupt(directory.resolve("copy").resolve(data.relativize(snapshot())));

    Output check = Output.of("check-nonces", directory.toString());

    assertThat(check.code()).isEqualTo(14);
    assertThat(check.out()).contains(" 4\n", "SNAPSHOT_MALFORMED: ");
  }

  @Test
  void inspect_decodes_snapshots_and_logs_without_revealing_plaintext() throws IOException {
    Output snapshot = Output.of("inspect", snapshot().toString());
    Output log = Output.of("inspect", segment().toString());

    assertThat(snapshot.out().lines().map(line -> line.replaceFirst(":.*", "")).distinct())
        .containsExactly(
            "!applied",
            "!change",
            "!count",
            "!encryption",
            "!envelope",
            "!result",
            "!revision",
            "!value");
    assertThat(log.out()).contains("entry ", "Bootstrap", "name=app/a");
    for (Output each : List.of(snapshot, log)) {
      assertThat(each.code()).isZero();
      assertThat(each.out()).doesNotContain(SECRET).doesNotContain(": Bytes[");
    }
  }

  @Test
  void inspect_decodes_a_standalone_envelope() throws IOException {
    Path sealed = directory.resolve("sealed");
    Files.write(sealed, HexFormat.of().parseHex(envelope()));

    assertThat(Output.of("inspect", sealed.toString()).out()).startsWith("file: ").contains("dek=");
    assertThat(Output.of("inspect", "no-file").code()).isEqualTo(2);
  }

  /** The snapshot is built by hand, because a node writes this row only once it evicts results. */
  @Test
  void inspect_decodes_the_last_evicted_result() throws IOException {
    String id = "0123456789abcdef".repeat(3);
    Bytes rows =
        SnapshotFile.MAGIC.concat(
            Bytes.ofHex(
                "01%s%08x%s%08x%s%08x%s%08x%s%08x"
                    .formatted(
                        "00".repeat(16),
                        8,
                        hex("!applied"),
                        24,
                        "00".repeat(24),
                        10,
                        hex("!forgotten"),
                        32,
                        hex("!result|") + id,
                        0)));
    Path snapshot = directory.resolve("snapshot");
    Files.write(snapshot, rows.concat(Bytes.ofHex("%08x".formatted(rows.crc32c()))).toArray());

    assertThat(Output.of("inspect", snapshot.toString()).out())
        .endsWith("!forgotten: last evicted result " + id + "\n");
  }

  @Test
  void log_scan_fails_on_plaintext_entries_only_if_encryption_is_required() {
    Output scan = Output.of("log", "scan", log.toString());
    Output strict = Output.of("log", "scan", "--require-sealed", log.toString());

    assertThat(scan.code()).isZero();
    assertThat(scan.out()).startsWith("GROUP").contains("PLAINTEXT INDEXES");
    assertThat(strict.code()).isEqualTo(11);
    assertThat(strict.out()).contains("LOG_NOT_SEALED: ");
    assertThat(Output.of("log", "scan", directory.toString()).code()).isEqualTo(2);
  }

  private static String hex(String ascii) {
    return HexFormat.of().formatHex(ascii.getBytes(java.nio.charset.StandardCharsets.US_ASCII));
  }

  /** Returns the first envelope in the snapshot, in hex. */
  private static String envelope() throws IOException {
    String snapshot = HexFormat.of().formatHex(Files.readAllBytes(snapshot()));
    int key = snapshot.indexOf(hex("!envelope|"));
    int length = key + 2 * ("!envelope|app/a".length() + 1 + Long.BYTES);
    int from = length + 2 * Integer.BYTES;
    return snapshot.substring(
        from, from + 2 * HexFormat.fromHexDigits(snapshot.substring(length, from)));
  }

  private static Path snapshot() throws IOException {
    return find("snapshot\\.\\d+_\\d+");
  }

  private static Path segment() throws IOException {
    return find("log_(inprogress_)?\\d.*");
  }

  private static Path find(String name) throws IOException {
    return TestDirectories.listRecursively(data).stream()
        .filter(file -> file.getFileName().toString().matches(name))
        .findFirst()
        .orElseThrow();
  }

  private static Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (Path file : TestDirectories.listRecursively(data)) {
      if (Files.isRegularFile(file)) {
        int hash = Arrays.hashCode(Files.readAllBytes(file));
        contents.put(file, Files.getLastModifiedTime(file) + " " + hash);
      }
    }
    return contents;
  }
}
