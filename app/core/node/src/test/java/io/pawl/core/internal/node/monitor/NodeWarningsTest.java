// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.MemberStatus.Backups;
import io.pawl.ports.peers.MemberStatus.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// The thresholds of the warnings, and what a node logs about them.
final class NodeWarningsTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final DiskSpace ROOMY = new DiskSpace(200, 100);

  private final Logger logger = (Logger) LoggerFactory.getLogger(NodeWarnings.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final NodeWarnings warnings = new NodeWarnings(START);

  @BeforeEach
  void captureLog() {
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
  }

  @AfterEach
  void releaseLog() {
    logger.detachAppender(log);
    logger.setLevel(null);
  }

  @Test
  void a_warning_is_logged_once_when_it_appears_and_once_when_it_ends() {
    for (long free : List.of(200, 199, 150, 200, 300)) {
      observe(START, Optional.empty(), Optional.empty(), new DiskSpace(free, 100));
    }

    assertThat(log.list)
        .map(ILoggingEvent::toString)
        .satisfiesExactly(
            line -> assertThat(line).startsWith("[WARN] Warning disk_space_low: "),
            line -> assertThat(line).isEqualTo("[INFO] The warning disk_space_low has ended."));
  }

  @ParameterizedTest
  @CsvSource({"P7D, ''", "P6DT23H, expires at", "-PT1S, has expired at"})
  void a_certificate_is_announced_a_week_before_it_expires(Duration left, String text) {
    Certificate certificate = new Certificate(START.plus(left), Optional.empty());

    assertWarns(observe(START, Optional.of(certificate), Optional.empty(), ROOMY), text);
  }

  /// The interval is an hour. Times are relative to the node's start.
  @ParameterizedTest
  @CsvSource({
    "PT2H,    ,      ''",
    "PT2H1M,  ,      since it started",
    "PT3H,    PT1H,  ''",
    "PT3H1M,  PT1H,  since 2027-01-01T01:00:00Z",
    "PT1M,    -PT2H, since 2026-12-31T22:00:00Z"
  })
  void a_backup_is_overdue_after_two_intervals(Duration now, @Nullable Duration last, String text) {
    Backups backups = new Backups(3600, Optional.ofNullable(last).map(START::plus), 0, false);

    assertWarns(observe(START.plus(now), Optional.empty(), Optional.of(backups), ROOMY), text);
  }

  @CanIgnoreReturnValue
  private List<String> observe(
      Instant now, Optional<Certificate> certificate, Optional<Backups> backups, DiskSpace disk) {
    warnings.update(
        new NodeCondition(
            now,
            certificate,
            backups,
            disk,
            List.of("kek"),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            1),
        Optional.empty());
    return warnings.latest().warnings().stream().map(MemberStatus.Warning::message).toList();
  }

  private static void assertWarns(List<String> messages, String text) {
    assertThat(messages).hasSize(text.isEmpty() ? 0 : 1).allMatch(it -> it.contains(text));
  }
}
