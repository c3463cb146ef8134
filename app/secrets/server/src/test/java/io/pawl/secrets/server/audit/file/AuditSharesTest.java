// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.state.policy.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In virtual time. */
final class AuditSharesTest {
  private static final int LOG_BYTES = 1 << 20;
  private static final Account EVE = Account.of(Principal.client("eve", false));
  private static final Account BOB = Account.of(Principal.client("bob", false));

  private final Random random = new Random(1);
  private long nanos;
  private boolean hasBacklog;
  private final AuditShares shares = new AuditShares(LOG_BYTES, () -> hasBacklog, () -> nanos);

  /** A line of 200 characters that compress well, and some that do not. */
  private String line(int randomCharacters) {
    return random
        .ints(randomCharacters, 0x10000, 0x110000)
        .mapToObj(Character::toString)
        .collect(Collectors.joining("", "value.get ".repeat(20), "\n"));
  }

  /** Returns what an account can write at once. */
  private String burst(Account account, int randomCharacters) {
    StringBuilder lines = new StringBuilder();
    while (shares.throttle(account).isEmpty()) {
      String line = line(randomCharacters);
      shares.charge(account, line);
      lines.append(line);
    }
    return lines.toString();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 700, 5000})
  void in_an_hour_an_account_fills_up_to_half_of_the_log(
      int randomCharacters, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("audit.log");
    try (AuditSink sink =
        new RotatingAuditFile(
            file, LOG_BYTES, () -> {}, MoreExecutors.newDirectExecutorService())) {
      for (int minute = 0; minute <= 60; minute++) {
        nanos = Duration.ofMinutes(minute).toNanos();
        shares.forgetIdle();
        sink.append(burst(EVE, randomCharacters));
      }
      assertThat(sink.hasBacklog()).isFalse();
    }

    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.filter(it -> !it.equals(file)).mapToLong(it -> it.toFile().length()).sum())
          .isBetween(LOG_BYTES / 3L, LOG_BYTES / 2L);
    }
    assertThat(shares.throttle(BOB)).isEmpty();
  }

  @Test
  void compression_counts_only_once_it_has_happened() {
    hasBacklog = true;
    assertThat(burst(EVE, 1).length()).isLessThan(LOG_BYTES / 4);

    hasBacklog = false;
    assertThat(burst(EVE, 1).length()).isGreaterThan(2 * LOG_BYTES);
  }
}
