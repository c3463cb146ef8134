// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.Warning.Kind.BACKUP_FAILING;
import static io.pawl.core.Warning.Kind.BACKUP_OVERDUE;
import static io.pawl.core.Warning.Kind.CERTIFICATE_EXPIRING;
import static io.pawl.core.Warning.Kind.CERTIFICATE_INVALID;
import static io.pawl.core.Warning.Kind.DISK_SPACE_LOW;
import static io.pawl.core.Warning.Kind.KEK_REPLACEMENT_UNFINISHED;
import static io.pawl.core.Warning.Kind.MEMBER_UNREACHABLE;
import static io.pawl.core.Warning.Kind.WATCH_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Each warning appears on a ready node, and ends once an operator has followed its advice.
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class WarningsTest {
  @TempDir Path home;

  @Test
  void backups_that_fail_become_overdue() throws IOException {
    Path backups = Files.createFile(home.resolve("backups"));
    try (Nodes nodes = new Nodes(home, 1)) {
      Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      nodes.startAll(n -> builder(nodes, n).backups(backups, Duration.ofSeconds(2), 1));
      Node node = nodes.get(0);
      awaitWarnings(node, BACKUP_FAILING, BACKUP_OVERDUE);
      assertThat(node.metrics().lastBackup()).isEmpty();

      Files.delete(backups);

      awaitWarnings(node);
      assertThat(node.metrics().lastBackup().orElseThrow()).isBetween(start, Instant.now());
    }
  }

  @Test
  void a_certificate_expires_soon_and_its_renewal_is_rejected() throws IOException {
    TestCa ca = new TestCa(home, "members");
    TlsFiles files = ca.issueForServer("n0");
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(n -> nodes.builderWithTls(n, files, ca).diskReserve(0));
      Node node = nodes.get(0);
      awaitWarnings(node);

      ca.reissue(Duration.ofDays(6));
      awaitWarnings(node, CERTIFICATE_EXPIRING);
      assertThat(node.metrics().certificateExpiry().orElseThrow())
          .isCloseTo(Instant.now().plus(Duration.ofDays(6)), within(1, ChronoUnit.HOURS));

      Files.writeString(ca.file(), "Half of a certificate");
      awaitWarnings(node, CERTIFICATE_EXPIRING, CERTIFICATE_INVALID);

      ca.reissue(Duration.ofDays(8));
      awaitWarnings(node);
    }
  }

  @Test
  void a_growing_table_ends_a_watch_that_scans_it_but_not_one_that_streams_it() {
    Table<Integer, byte[]> blobs = Table.of("blob", Codec.INTEGER, Codec.BYTES);
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(n -> builder(nodes, n));
      Database database = nodes.database(0);
      AtomicLong streamed = new AtomicLong();
      Watch scanning = database.watch(view -> view.scan(blobs, KeyRange.all()), rows -> {});
      Watch streaming =
          database.watch(view -> view.stream(blobs, KeyRange.all()).count(), streamed::set);

      IntStream.range(0, 9)
          .forEach(key -> database.run(tx -> tx.put(blobs, key, new byte[Table.MAX_VALUE_BYTES])));
      awaitMessage(nodes.get(0), WATCH_FAILED, "TRANSACTION_TOO_LARGE");
      Deadline.await(() -> streamed.get() == 9);

      scanning.close();
      awaitWarnings(nodes.get(0));
      assertThat(streaming.failure()).isEmpty();
    }
  }

  @Test
  void a_member_is_down() {
    try (Nodes nodes = new Nodes(home, 3)) {
      nodes.startAll(n -> builder(nodes, n));

      nodes.stop(2);
      awaitWarnings(nodes.get(0), MEMBER_UNREACHABLE);
      assertThat(nodes.get(0).health().warnings())
          .allMatch(it -> it.message().startsWith("n2 is unreachable at " + nodes.http(2)));

      nodes.start(2, builder(nodes, 2));
      awaitWarnings(nodes.get(0));
    }
  }

  @Test
  void a_kek_replacement_ends_only_once_the_old_kek_is_gone() {
    KekSource old = new KekSource(() -> new InMemoryKek(1));
    KekSource next = new KekSource(() -> new InMemoryKek(2));
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(n -> builder(nodes, n));
      nodes.startAll(n -> builder(nodes, n).kek(next.replacing(old)));
      awaitMessage(nodes.get(0), KEK_REPLACEMENT_UNFINISHED, "still needs the old KEK");

      nodes.database(0).keys().replaceKek();
      awaitMessage(nodes.get(0), KEK_REPLACEMENT_UNFINISHED, "with only KEK " + next.id());

      nodes.startAll(n -> builder(nodes, n).kek(next));
      awaitWarnings(nodes.get(0));
    }
  }

  @Test
  void the_disk_approaches_its_reserve() {
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(n -> nodes.builder(n).diskReserve(home.toFile().getUsableSpace() * 2 / 3));
      awaitWarnings(nodes.get(0), DISK_SPACE_LOW);
      assertThat(nodes.get(0).health().writesRefused()).isEmpty();

      nodes.startAll(n -> builder(nodes, n));
      awaitWarnings(nodes.get(0));
    }
  }

  /// Has no reserve, so that a test does not depend on how full the machine's disk is.
  private static NodeBuilder builder(Nodes nodes, int node) {
    return nodes.builder(node).diskReserve(0);
  }

  private static void awaitWarnings(Node node, Warning.Kind... kinds) {
    Deadline.await(
        () -> "only %s in %s".formatted(List.of(kinds), node.health()),
        () -> {
          Health health = node.health();
          return health.isReady()
              && health.warnings().stream().map(Warning::kind).toList().equals(List.of(kinds));
        });
  }

  private static void awaitMessage(Node node, Warning.Kind kind, String text) {
    Deadline.await(
        () -> "%s in %s".formatted(text, node.health()),
        () ->
            node.health().warnings().stream()
                .anyMatch(it -> it.kind() == kind && it.message().contains(text)));
  }
}
