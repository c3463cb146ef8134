// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;

/**
 * Recorded runs of the model, one file per cluster version. Together, its runs accept every kind of
 * command and reach nearly every refusal. A file is compressed text with one step per line:
 *
 * <pre>
 * start                      an empty state
 * entry HEX                  a log entry
 * restore KEEP_TOKENS HEX    a restore, and its bootstrap command
 * end FINGERPRINT            the expected state
 * </pre>
 */
public final class GoldenHistories {

  private GoldenHistories() {}

  static Path file(int clusterVersion) {
    return Path.of("src/test/golden/v%s.txt.gz".formatted(clusterVersion));
  }

  /** The running digest, which covers every intermediate write, and a hash of the final rows. */
  public static String fingerprint(OrderedBytes rows) {
    Hasher hash = Hashing.sha256().newHasher();
    rows.scan(
        Bytes.EMPTY,
        (key, row) -> {
          hash.putInt(key.length())
              .putBytes(key.toArray())
              .putInt(row.length())
              .putBytes(row.toArray());
          return true;
        });
    return "%016x/%s".formatted(new State(rows).digest(), hash.hash());
  }
}
