// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.state;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.app.Features;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Recorded runs of the model and of the scripts, one file per cluster version. Together, its runs
 * accept every kind of command and reach nearly every refusal. A file is compressed text with one
 * step per line:
 *
 * <pre>
 * start                      an empty state
 * version NUMBER             sets the cluster version, without a log entry
 * entry HEX                  a log entry
 * restore KEEP_TOKENS HEX    a restore, and its bootstrap command
 * end FINGERPRINT            the expected state
 * </pre>
 */
public final class GoldenHistories {
  /** The highest cluster version that has been released. The formats of a later one may change. */
  private static final ClusterVersion FROZEN = ClusterVersion.V5;

  private GoldenHistories() {}

  /** The released cluster versions that this release can run, which must have golden files. */
  public static IntStream frozenVersions() {
    return IntStream.rangeClosed(ClusterVersion.MINIMUM.value(), FROZEN.value());
  }

  /** The released cluster versions, each of which must have a golden backup. */
  public static IntStream releasedVersions() {
    return IntStream.rangeClosed(1, FROZEN.value());
  }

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
    return "%016x/%s".formatted(Features.CATALOG.state(rows).digest(), hash.hash());
  }
}
