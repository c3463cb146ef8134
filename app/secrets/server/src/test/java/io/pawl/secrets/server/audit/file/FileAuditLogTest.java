// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.util.concurrent.MoreExecutors;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.state.policy.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

final class FileAuditLogTest {
  private static final int REQUESTS = 2000;
  private static final Principal CALLER = Principal.UNRESTRICTED;

  @TempDir private Path directory;

  private static AuditRecord request(String principal, String address, String line) {
    return new AuditRecord(
        Instant.EPOCH,
        principal,
        Optional.empty(),
        Optional.empty(),
        address,
        "value.get",
        line,
        List.of(),
        "NOT_PERMITTED",
        Optional.empty(),
        Optional.empty());
  }

  private static FileAuditLog open(Path file) {
    return new FileAuditLog(new AuditDestination(file, Optional.empty()), () -> {});
  }

  private static void reject(FileAuditLog log, String principal, String address) {
    AuditRecord record = request(principal, address, "GET /" + "é".repeat(500));
    log.appendRejection(record, Principal.client(principal, false)).join();
  }

  private static void endInterval(FileAuditLog log, int number) {
    log.maintain(System.nanoTime() + Duration.ofMinutes(number).toNanos());
  }

  private static List<AuditRecord> records(Path file) throws IOException {
    return Files.readAllLines(file).stream().map(it -> Json.read(it, AuditRecord.class)).toList();
  }

  private static long requestsIn(Path file) throws IOException {
    return records(file).stream().mapToLong(record -> record.count().orElse(1L)).sum();
  }

  @Test
  void unauthenticated_requests_from_any_number_of_addresses_have_a_bounded_summary()
      throws IOException {
    Path file = directory.resolve("audit.log");
    try (FileAuditLog log = open(file)) {
      for (int i = 0; i < REQUESTS; i++) {
        reject(log, "", "2001:db8::" + i);
      }
      assertThat(file).isEmptyFile();
      endInterval(log, 1);
      Deadline.await(() -> file.toFile().length() > 0);
    }
    assertThat(records(file)).hasSize(Rejections.MAX_SUMMARIES_BY_ADDRESS + 1);
    assertThat(requestsIn(file)).isEqualTo(REQUESTS);
  }

  @Test
  void a_principal_exhausts_only_its_own_allowance_and_only_for_one_interval() throws IOException {
    Path file = directory.resolve("audit.log");
    try (FileAuditLog log = open(file)) {
      for (int i = 0; i < REQUESTS; i++) {
        reject(log, "eve", "10.0.0.1");
      }
      assertThat(Files.size(file)).isBetween(1L, (long) Rejections.ALLOWANCE_BYTES);

      reject(log, "bob", "10.0.0.2");
      log.append(request("eve", "10.0.0.3", "GET /")).join();
      endInterval(log, 1);
      reject(log, "eve", "10.0.0.4");
    }

    assertThat(records(file).stream().filter(record -> record.count().isEmpty()))
        .map(AuditRecord::address)
        .endsWith("10.0.0.2", "10.0.0.3", "10.0.0.4");
    assertThat(requestsIn(file)).isEqualTo(REQUESTS + 3);
  }

  @Test
  @EnabledOnOs(value = LINUX, disabledReason = "Needs /dev/full")
  void counts_survive_a_full_disk_and_the_log_recovers_without_a_request() throws IOException {
    Path file = directory.resolve("audit.log");
    Files.createSymbolicLink(file, Path.of("/dev/full"));
    try (FileAuditLog log = open(file)) {
      reject(log, "", "10.0.0.1");
      endInterval(log, 1);
      Deadline.await(() -> log.problem().isPresent());

      Files.delete(file);
      Deadline.await(
          () -> {
            log.maintain(System.nanoTime());
            return log.problem().isEmpty();
          });
    }

    assertThat(records(file))
        .map(AuditRecord::operation)
        .containsExactly("audit.resume", "audit.summary");
  }

  @Test
  void a_torn_line_is_ended_by_the_next_record_so_that_opening_needs_no_space() throws IOException {
    Path file = Files.writeString(directory.resolve("audit.log"), "torn");
    try (FileAuditLog log = open(file)) {
      assertThat(Files.readString(file)).isEqualTo("torn");

      log.append(request("eve", "10.0.0.1", "GET /")).join();
      log.append(request("eve", "10.0.0.1", "GET /")).join();
    }
    assertThat(Files.readAllLines(file)).hasSize(3).startsWith("torn");
  }

  @Test
  void the_records_of_one_turn_of_an_event_loop_share_a_write() throws IOException {
    Path file = directory.resolve("audit.log");
    Queue<Runnable> eventLoop = new ArrayDeque<>();
    try (FileAuditLog log = open(file)) {
      CompletableFuture<Void> first =
          log.appendBatched(request("ann", "", "GET /"), CALLER, eventLoop::add);
      CompletableFuture<Void> second =
          log.appendBatched(request("bob", "", "GET /"), CALLER, eventLoop::add);
      assertThat(first).isNotDone();

      eventLoop.remove().run();
      second.join();

      assertThat(records(file)).map(AuditRecord::principal).containsExactly("ann", "bob");
    }
  }

  @Test
  void no_record_is_lost_if_its_event_loop_stops() throws IOException {
    Path file = directory.resolve("audit.log");
    ExecutorService stopped = MoreExecutors.newDirectExecutorService();
    stopped.shutdown();
    FileAuditLog log = open(file);

    log.appendBatched(request("ann", "", "GET /"), CALLER, stopped).join();
    CompletableFuture<Void> abandoned =
        log.appendBatched(request("bob", "", "GET /"), CALLER, task -> {});
    log.close();

    assertThat(abandoned).isCompleted();
    assertThat(log.appendBatched(request("eve", "", "GET /"), CALLER, stopped))
        .isCompletedExceptionally();
    assertThat(records(file)).map(AuditRecord::principal).containsExactly("ann", "bob");
  }

  @Test
  void a_token_is_masked_whichever_of_its_characters_are_percent_encoded() {
    Random random = new Random(1);
    List<String> encodings = List.of("%c", "%%%02x", "%%%02X", "%%25%02x");
    for (int i = 0; i < 200; i++) {
      StringBuilder line = new StringBuilder("GET /");
      "pawl_0123456789abcdefXYZ-_25252525xyz"
          .chars()
          .forEach(c -> line.append(encodings.get(random.nextInt(encodings.size())).formatted(c)));

      assertThat(request("", "", line + "/x").request()).isEqualTo("GET /pawl_.../x");
    }
  }
}
