// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.base.Strings;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.server.audit.AuditMarkers;
import io.pawl.secrets.server.audit.AuditRecord;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.LoggerFactory;

/** No value is read or written without a record in the audit log. */
@Execution(ExecutionMode.CONCURRENT)
final class AuditLogTest {
  private static final String SECRET = "s3cret-7Yq";

  @TempDir private Path directory;

  private TestNode newNode() throws IOException {
    TestNode node = new TestNode(Files.createDirectories(directory.resolve("node")));
    node.auditLog = directory.resolve("audit.log");
    return node;
  }

  private List<AuditRecord> records() throws IOException {
    List<AuditRecord> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        for (String line : Files.readAllLines(file)) {
          found.add(Json.read(line, AuditRecord.class));
        }
      }
    }
    return found;
  }

  @Test
  void every_request_is_audited_with_its_address_and_outcome_but_no_secrets() throws IOException {
    try (TestNode node = newNode().start()) {
      TestHttpClient http = node.http();
      http.put("app/a", SECRET);
      http.get("/v1/values/app/a");
      http.get("/v1/values/app/none");
      http.send("GET", "/v1/values/app/a", "", "X-Vault-Token", SECRET);
      http.send(
          "POST",
          "/v1/transactions",
          "{\"changes\":[{\"put\":\"app/b\",\"text\":\"" + SECRET + "\"}]}");
      http.get("/v1/changes?after=-1000000");

      assertThat(records().stream().map(AuditLogTest::summary))
          .containsSubsequence(
              "PUT /v1/values/app/a [secret/app/a] started",
              "PUT /v1/values/app/a [secret/app/a] ok 1",
              "GET /v1/values/app/a [secret/app/a] ok 1",
              "GET /v1/values/app/none [secret/app/none] VALUE_UNKNOWN",
              "POST /v1/transactions [secret/app/b] started",
              "POST /v1/transactions [secret/app/b] ok 1",
              "GET /v1/changes [secret/] INPUT_MALFORMED");
      assertThat(records())
          .filteredOn(line -> !line.operation().equals("audit.start"))
          .allSatisfy(line -> assertThat(line.address()).isEqualTo("127.0.0.1"));
      assertThat(Files.readString(directory.resolve("audit.log"))).doesNotContain(SECRET);
    }
  }

  @Test
  void standard_output_carries_only_records_and_no_value_is_served_once_it_is_closed()
      throws IOException {
    try (TestNode node = newNode()) {
      node.auditLog = Path.of("-");
      node.jvmOptions = List.of();
      node.pipesStandardOutput = true;
      node.start().http().put("app/a", SECRET);
      try (BufferedReader collector = node.process().inputReader(UTF_8)) {
        assertThat(
                collector
                    .lines()
                    .map(line -> Json.read(line, AuditRecord.class))
                    .filter(record -> record.operation().equals("value.put"))
                    .findFirst())
            .isPresent();
      }

      assertThat(node.http().get("/v1/values/app/a").body())
          .contains("AUDIT_FAILED", "standard output");
    }
  }

  @Test
  void a_record_torn_by_a_crash_does_not_corrupt_the_next_record() throws IOException {
    Path auditLog = Files.writeString(directory.resolve("audit.log"), "{\"time\":\"2026-12-2");
    try (TestNode node = newNode().start()) {
      node.http().get("/v1/values/app/a");
    }

    List<String> found = Files.readAllLines(auditLog);
    assertThat(found.get(0)).isEqualTo("{\"time\":\"2026-12-2");
    assertThat(found.subList(1, found.size()))
        .map(line -> Json.read(line, AuditRecord.class).request())
        .contains("GET /v1/values/app/a");
  }

  @Test
  void a_request_cannot_inject_a_token_or_a_forged_record_into_the_audit_log() throws IOException {
    try (TestNode node = newNode().start()) {
      node.http().send("DELETE", "/v1/tokens/pawl_" + Strings.padEnd(SECRET, 32, 'x'), "");
      node.http().send("DELETE", "/v1/tokens/%70awl%5F" + Strings.padEnd(SECRET, 32, 'x'), "");
      node.http().get("/v1/values?prefix=x%0a2026-12-24T01:00:00Z%20%20200%20%20admin");
    }

    assertThat(Files.readString(directory.resolve("audit.log"))).doesNotContain(SECRET);
    assertThat(records())
        .anyMatch(line -> line.request().startsWith("DELETE /v1/tokens"))
        .anyMatch(line -> line.request().startsWith("GET /v1/values"))
        .allSatisfy(line -> assertThat(line.toString()).doesNotContain("\n"));
  }

  private static String summary(AuditRecord line) {
    return "%s %s %s%s"
        .formatted(
            line.request(),
            line.resources(),
            line.outcome(),
            line.version().map(version -> " " + version).orElse(""));
  }

  @Test
  void unauthenticated_and_unparsable_requests_are_counted_instead_of_logged() throws IOException {
    try (TestNode node = newNode().start()) {
      for (int i = 0; i < 20; i++) {
        node.http().send("GET", "/v1/values/guess/" + i, "", "X-Vault-Token", "guess" + i);
      }
      node.http().sendRaw("not HTTP\r\n\r\n");
      node.http()
          .sendRaw(
              "PUT /v1/values/a HTTP/1.1\r\nContent-Length: 9999999\r\nConnection: close\r\n\r\n");
    }

    assertThat(Files.readString(directory.resolve("audit.log"))).doesNotContain("guess");
    assertThat(records().stream().filter(line -> line.count().isPresent()))
        .map(line -> line.toString().replaceFirst("\\S+ +", ""))
        .containsExactlyInAnyOrder(
            "TOKEN_UNKNOWN  -  127.0.0.1  audit.summary  count 20",
            "INPUT_MALFORMED  -  127.0.0.1  audit.summary  count 1",
            "VALUE_TOO_LARGE  -  127.0.0.1  audit.summary  count 1");
  }

  @Test
  void a_denied_principal_cannot_fill_the_audit_log() throws IOException {
    try (TestNode node = newNode().start()) {
      TestHttpClient http = node.http();
      String token = http.createToken("eve").token();
      http.send("DELETE", "/v1/access/eve", "");
      for (int i = 0; i < 70; i++) {
        http.send("GET", "/v1/values/eve/" + "x".repeat(500), "", "X-Vault-Token", token);
        http.send("GET", "/no/such/path/" + "x".repeat(500), "", "X-Vault-Token", token);
      }
    }

    assertThat(Files.size(directory.resolve("audit.log"))).isLessThan(70_000);
    assertThat(records().stream().filter(line -> line.count().isPresent()))
        .filteredOn(line -> line.principal().equals("eve"))
        .map(AuditRecord::outcome)
        .containsExactlyInAnyOrder("NOT_PERMITTED", "REQUEST_MALFORMED");
  }

  @Test
  @EnabledOnOs(value = LINUX, disabledReason = "Needs /dev/full")
  void a_member_with_a_full_audit_disk_steps_aside_but_still_revokes_access() throws IOException {
    ListAppender<ILoggingEvent> serverLog = new ListAppender<>();
    Logger logger = (Logger) LoggerFactory.getLogger("io.pawl.secrets.server.pipeline");
    logger.setLevel(Level.WARN);
    logger.addAppender(serverLog);
    serverLog.start();
    try (TestCluster cluster =
            new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore", "mvstore");
        PawlClient client = cluster.client(0)) {
      TestHttpClient http = cluster.node(0).http();
      client.put("secret/a", SECRET);
      String token = client.access().createToken("eve", false, Optional.empty()).id();
      Path auditLog = requireNonNull(cluster.node(0).auditLog);
      Files.move(
          Files.createSymbolicLink(directory.resolve("full"), Path.of("/dev/full")),
          auditLog,
          StandardCopyOption.ATOMIC_MOVE);
      Deadline.await(
          () -> "the node reopens the audit log",
          () -> http.get("/v1/values/a").statusCode() != 200);

      HttpResponse<String> read = http.get("/v1/values/a");
      assertThat(read.statusCode()).isEqualTo(503);
      assertThat(read.body()).contains("AUDIT_FAILED").doesNotContain(SECRET);
      assertThat(http.put("a", "two").statusCode()).isEqualTo(503);
      assertThat(http.get("/readyz").body()).contains("The audit log cannot be written");
      assertThat(client.get("secret/a").orElseThrow().text())
          .as("after failover")
          .isEqualTo(SECRET);

      assertThat(http.get("/v1/tokens").body()).contains(token);
      assertThat(http.send("DELETE", "/v1/access/eve", "").statusCode()).isEqualTo(200);
      assertThat(http.send("DELETE", "/v1/tokens/" + token, "").statusCode()).isEqualTo(200);
      assertThat(http.send("POST", "/v1/access/eve?restore=true", "").statusCode()).isEqualTo(503);
      assertThat(serverLog.list)
          .filteredOn(event -> List.of(AuditMarkers.OPERATOR).equals(event.getMarkerList()))
          .map(ILoggingEvent::getFormattedMessage)
          .anyMatch(line -> line.endsWith("ok  ops  127.0.0.1  token.revoke-accessor  " + token))
          .anyMatch(line -> line.endsWith("ok  ops  127.0.0.1  access.deny  eve"));

      Files.delete(auditLog);
      http.awaitReady();
      assertThat(http.get("/v1/values/a").body()).isEqualTo(SECRET);
    } finally {
      logger.detachAppender(serverLog);
    }
  }

  @Test
  @EnabledOnOs(value = LINUX, disabledReason = "Needs /dev/full")
  void a_member_that_starts_on_a_full_audit_disk_is_unready_before_any_request()
      throws IOException {
    try (TestNode node = newNode()) {
      node.start().close();
      node.auditLog = Path.of("/dev/full");

      node.launch();

      Deadline.await(
          () -> node.http().get("/readyz").body().contains("The audit log cannot be written"));
    }
  }

  @Test
  @Tag("long")
  @EnabledOnOs(value = LINUX, disabledReason = "Needs /dev/full")
  void a_node_joins_although_the_leader_has_a_full_audit_disk() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore", "mvstore")) {
      TestNode leader = cluster.node(cluster.leader());
      Files.move(
          Files.createSymbolicLink(directory.resolve("full"), Path.of("/dev/full")),
          requireNonNull(leader.auditLog),
          StandardCopyOption.ATOMIC_MOVE);
      Deadline.await(
          () -> "the leader reopens its audit log",
          () -> leader.http().get("/v1/values/a").statusCode() == 503);

      int joiner = cluster.add("mvstore");
      cluster.start(joiner);

      cluster.node(joiner).awaitAccepted();
      Files.delete(leader.auditLog);
    }
  }

  @Test
  @Tag("long")
  void a_member_whose_audit_disk_hangs_says_so_and_still_revokes_access() throws IOException {
    try (TestNode node = newNode()) {
      TestHttpClient http = node.start().http();
      String token = http.createToken("eve").id();
      // Opening a pipe for writing blocks until it has a reader.
      Path pipe = directory.resolve("pipe");
      Deadline.join(new ProcessBuilder("mkfifo", pipe.toString()).start().onExit());
      Path auditLog = requireNonNull(node.auditLog);
      Files.move(
          Files.createLink(directory.resolve("link"), pipe),
          auditLog,
          StandardCopyOption.ATOMIC_MOVE);

      Deadline.await(
          () -> "a read fails", () -> http.get("/v1/values/a").body().contains("AUDIT_FAILED"));

      assertThat(http.notReadyReason()).contains("The audit log cannot be written");
      assertThat(http.send("DELETE", "/v1/tokens/" + token, "").statusCode()).isEqualTo(200);
      try (RandomAccessFile reader = new RandomAccessFile(pipe.toFile(), "rw")) {
        Files.delete(auditLog);
        http.awaitReady();
        assertThat(reader.readLine()).as("the write that was stuck").contains("/v1/values/a");
      }
      assertThat(http.put("a", "one").statusCode()).isEqualTo(204);
    }
  }

  @Test
  @Tag("long")
  void no_audit_record_is_lost_when_the_log_is_rotated_or_the_node_is_killed() throws IOException {
    Queue<String> served = new ConcurrentLinkedQueue<>();
    AtomicInteger next = new AtomicInteger();
    try (TestNode node = newNode()) {
      node.jvmOptions = List.of();
      node.start();
      List<CompletableFuture<Void>> readers =
          Stream.generate(() -> CompletableFuture.runAsync(() -> read(node, next, served)))
              .limit(3)
              .toList();
      for (int i = 1; i <= 3; i++) {
        int threshold = 100 * i;
        Deadline.await(() -> "more reads complete", () -> served.size() > threshold);
        Files.move(directory.resolve("audit.log"), directory.resolve("audit.log." + i));
        Deadline.await(
            () -> "the log is recreated", () -> Files.exists(directory.resolve("audit.log")));
      }
      Deadline.await(() -> "more reads complete", () -> served.size() > 400);
      node.kill();
      readers.forEach(CompletableFuture::join);
    }

    Set<String> recorded =
        records().stream().flatMap(line -> line.resources().stream()).collect(Collectors.toSet());
    assertThat(recorded).containsAll(served);
  }

  /** Reads distinct names until the node is killed, and collects those that got a response. */
  private static void read(TestNode node, AtomicInteger next, Queue<String> served) {
    try {
      while (true) {
        String name = "a/" + next.incrementAndGet();
        assertThat(node.http().get("/v1/values/" + name).statusCode()).isEqualTo(404);
        served.add("secret/" + name);
      }
    } catch (UncheckedIOException killed) {
      // Expected: the test has killed the node.
    }
  }
}
