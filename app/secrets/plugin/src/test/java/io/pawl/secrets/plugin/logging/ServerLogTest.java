// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.logging;

import static io.pawl.secrets.plugin.logging.RepeatLimiter.MAX_KINDS;
import static io.pawl.secrets.plugin.logging.RepeatLimiter.MAX_REPEATS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.server.audit.AuditMarkers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ServerLogTest {
  private static final String TIMESTAMP = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z";
  private static final String END = "The end.";

  private final Output output = new Output();
  private final LoggerContext context = new LoggerContext();
  private final Logger logger = context.getLogger("io.pawl.Example");
  private ServerLog log = new ServerLog(output, Duration.ofDays(1));

  /** Standard error, which can block or fail. */
  private static final class Output extends OutputStream {
    final ByteArrayOutputStream written = new ByteArrayOutputStream();
    final CompletableFuture<Boolean> reached = new CompletableFuture<>();
    volatile CompletableFuture<Boolean> isHealthy = CompletableFuture.completedFuture(true);

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      CompletableFuture<Boolean> outcome = isHealthy;
      reached.complete(true);
      if (!outcome.join()) {
        throw new IOException("No space left on device");
      }
      written.write(bytes, offset, length);
    }
  }

  private record JsonLine(
      String schema, String time, String level, String source, String message) {}

  private void start() {
    context.setMDCAdapter(new LogbackMDCAdapter());
    log.setContext(context);
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    log.stop();
  }

  private List<String> lines() {
    return output.written.toString(UTF_8).lines().toList();
  }

  /** Waits until a line contains some text, and returns all lines. */
  private List<String> linesUpTo(String text) {
    Deadline.await(() -> text + " in " + lines(), () -> lines().toString().contains(text));
    return lines();
  }

  @Test
  void anEventIsOneLineWithItsCausesAndNoControlCharacters() {
    start();
    StringBuilder hostile = new StringBuilder();
    IntStream.concat(IntStream.range(0, 0x100), IntStream.range(0x2000, 0x2070))
        .forEach(hostile::appendCodePoint);

    logger.warn("Name {}", hostile, new IllegalStateException("a\nb", new IOException(END)));

    assertThat(linesUpTo(END))
        .singleElement()
        .asString()
        .matches(TIMESTAMP + " WARN  Example Name [^\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+")
        .contains("IllegalStateException: a\\u000ab at ");
  }

  @Test
  void aFaultIsLoggedWithThePlaceThatCreatedIt() {
    start();

    logger.warn("Failed", CoreError.INTEGRITY.fault(END));

    assertThat(linesUpTo(END)).singleElement().asString().contains("(ServerLogTest.java:");
  }

  @Test
  void theAdviceOfTheCoreNamesCommandsInCauses() {
    start();

    logger.warn("Failed", CoreError.KEY_RING_FULL.fault(END));

    assertThat(linesUpTo(END)).singleElement().asString().contains("`pawl keys retire`");
  }

  @Test
  void aNameCannotAddFieldsToAJsonLine() {
    start();
    log.setJson(true);

    logger.info("{} {}", "\",\"level\":\"ERROR", END);

    JsonLine line = Json.read(linesUpTo(END).get(0), JsonLine.class);
    assertThat(line.time()).matches(TIMESTAMP);
    assertThat(line)
        .isEqualTo(
            new JsonLine(
                "pawl.log/1", line.time(), "INFO", "Example", "\",\"level\":\"ERROR " + END));
  }

  @Test
  void aLongMessageIsTruncated() {
    start();

    logger.info("x".repeat(1 << 20));

    assertThat(linesUpTo("x...").get(0)).hasSizeLessThan(LogLine.MAX_MESSAGE_LENGTH + 100);
  }

  @Test
  void repeatsAreCountedAndDoNotHideOtherLines() {
    start();

    for (int term = 1; term <= MAX_REPEATS + 5; term++) {
      logger.info("n1 is the leader in term {}.", term);
    }
    logger.info("n2 is the leader in term 99.");
    log.stop();

    List<String> lines = linesUpTo("Suppressed");
    assertThat(lines).hasSize(MAX_REPEATS + 2);
    assertThat(lines.get(MAX_REPEATS)).endsWith("n2 is the leader in term 99.");
    assertThat(lines.get(MAX_REPEATS + 1))
        .containsSubsequence("Suppressed 5 similar lines.", "n1 is the leader in term 15.");
  }

  @Test
  void aFloodOfDistinctMessagesIsLimitedToo() {
    start();

    for (int i = 0; i < MAX_KINDS + MAX_REPEATS + 1000; i++) {
      logger.info("Rotated transit key k{}.", i);
    }
    log.stop();

    assertThat(linesUpTo("Suppressed 1000 similar")).hasSize(MAX_KINDS + MAX_REPEATS + 1);
  }

  @Test
  void auditRecordsAreNotRateLimited() {
    start();

    for (int i = 0; i < 2 * MAX_REPEATS; i++) {
      logger.warn(AuditMarkers.OPERATOR, "A token was revoked.");
    }
    logger.info(END);

    assertThat(linesUpTo(END)).hasSize(2 * MAX_REPEATS + 1);
  }

  @Test
  void aBlockedOutputCostsLinesButBlocksNoCaller() {
    output.isHealthy = new CompletableFuture<>();
    start();
    logger.info("The first line blocks.");
    Deadline.join(output.reached);

    for (int i = 0; i < ServerLog.MAX_QUEUED_LINES + 7; i++) {
      logger.warn(AuditMarkers.OPERATOR, "A token was revoked.");
    }
    log.stop();
    output.isHealthy.complete(true);

    assertThat(linesUpTo("Dropped 7 lines")).hasSize(1 + ServerLog.MAX_QUEUED_LINES + 1);
  }

  @Test
  void aFloodOfClientsAuditRecordsLeavesRoomForOtherLines() {
    output.isHealthy = new CompletableFuture<>();
    start();
    logger.info("The first line blocks.");
    Deadline.join(output.reached);

    for (int i = 0; i < ServerLog.MAX_QUEUED_LINES; i++) {
      logger.warn(AuditMarkers.CLIENT, "A client revoked a token.");
    }
    logger.warn(AuditMarkers.OPERATOR, "An operator denied the client.");
    logger.info(END);
    output.isHealthy.complete(true);
    log.stop();

    int half = ServerLog.MAX_QUEUED_LINES / 2;
    assertThat(linesUpTo("Dropped").stream().skip(1 + half))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("An operator denied the client."),
            line -> assertThat(line).endsWith(END),
            line -> assertThat(line).contains("Dropped " + half + " lines"));
  }

  @Test
  void linesLostToAFullDiskAreReportedOnceThereIsSpace() {
    log = new ServerLog(output, Duration.ofMillis(10));
    output.isHealthy = CompletableFuture.completedFuture(false);
    start();
    logger.info("Lost.");
    Deadline.join(output.reached);

    output.isHealthy = CompletableFuture.completedFuture(true);

    assertThat(linesUpTo("Dropped 1 lines")).hasSize(1);
  }
}
