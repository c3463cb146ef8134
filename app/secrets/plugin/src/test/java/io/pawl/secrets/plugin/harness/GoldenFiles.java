// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import io.pawl.core.internal.protocol.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files that a real node wrote at one cluster version. Its data directory, snapshot and backup
 * hold the same state, except for the tables that a backup omits. For a version that this release
 * refuses, only the files for {@code OldDataTest} remain.
 *
 * @param root the directory that contains them
 */
public record GoldenFiles(int clusterVersion, Path root) {
  public static final String VALUE = "app/db";
  public static final String PLAINTEXT = "golden";

  /**
   * What the files must lead to, and what a client kept.
   *
   * @param fingerprint of the state, see {@link
   *     io.pawl.secrets.plugin.state.GoldenHistories#fingerprint}
   * @param token may read {@link #VALUE}
   * @param ciphertext of {@link #PLAINTEXT}, under the transit key {@code k}
   */
  public record Expected(
      String cluster,
      String fingerprint,
      String backupFingerprint,
      String token,
      String ciphertext) {}

  public static GoldenFiles of(int clusterVersion) {
    return new GoldenFiles(clusterVersion, Path.of("src/test/golden/v" + clusterVersion));
  }

  /** A stopped node's data directory, without a snapshot, so that its log is complete. */
  public Path data() {
    return root.resolve("data");
  }

  public Path snapshot() {
    return root.resolve("snapshot");
  }

  public Path backup() {
    return root.resolve("backup");
  }

  public Path kek() {
    return root.resolve("test-kek");
  }

  /** {@link #PLAINTEXT} as written by {@code pawl encrypt}. */
  public Path encryptedFile() {
    return root.resolve("encrypted-file");
  }

  public Path expectations() {
    return root.resolve("expected.json");
  }

  public Expected expected() throws IOException {
    return Json.read(Files.readString(expectations()), Expected.class);
  }
}
