// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import io.pawl.core.internal.replica.GoldenStates;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.secrets.plugin.Features;
import java.nio.file.Path;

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

  private GoldenHistories() {}

  static Path file(int clusterVersion) {
    return Path.of("src/test/golden/v%s.txt.gz".formatted(clusterVersion));
  }

  /** The {@linkplain GoldenStates#fingerprint fingerprint} of a state of the secret store. */
  public static String fingerprint(OrderedBytes rows) {
    return GoldenStates.fingerprint(Features.CATALOG, rows);
  }
}
