// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RotatingAuditFileTest {
  private static final int MAX_BYTES = 1600;
  private static final String ROTATED = "audit.log.0000000007-29991224T080000Z";
  private static final String TEMP = ".audit.log.pawl-tmp";

  @TempDir private Path directory;

  private final AtomicInteger deletions = new AtomicInteger();

  private Path log() {
    return directory.resolve("audit.log");
  }

  private AuditSink open() throws IOException {
    return open(MoreExecutors.newDirectExecutorService());
  }

  private AuditSink open(ExecutorService archiver) throws IOException {
    return new RotatingAuditFile(log(), MAX_BYTES, deletions::incrementAndGet, archiver);
  }

  /** Appends lines that are long enough to get a file each. */
  @CanIgnoreReturnValue
  private static List<String> append(AuditSink sink, int count) throws IOException {
    List<String> lines =
        Stream.generate(() -> UUID.randomUUID() + " " + UUID.randomUUID() + "\n")
            .limit(count)
            .toList();
    for (String line : lines) {
      sink.append(line);
    }
    return lines;
  }

  /** All files by name, but with the current one last. */
  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .sorted(Comparator.<Path, Boolean>comparing(log()::equals).thenComparing(Path::toString))
          .toList();
    }
  }

  private List<String> contents() throws IOException {
    List<String> contents = new ArrayList<>();
    for (Path file : files()) {
      try (InputStream raw = Files.newInputStream(file);
          InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
        contents.add(new String(in.readAllBytes(), UTF_8));
      }
    }
    return contents;
  }

  private void assertBoundedAndAccountedFor(List<String> lines) throws IOException {
    assertThat(files().stream().mapToLong(file -> file.toFile().length()).sum())
        .isBetween(MAX_BYTES / 2L, (long) MAX_BYTES);
    assertThat(contents()).isEqualTo(lines.subList(deletions.get(), lines.size()));
  }

  @Test
  void only_the_oldest_files_are_deleted_and_each_is_counted() throws IOException {
    try (AuditSink sink = open()) {
      assertBoundedAndAccountedFor(append(sink, 30));
    }
    assertThat(files().get(0)).hasExtension("gz");
    assertThat(Files.getPosixFilePermissions(files().get(0)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void the_limit_holds_even_if_compression_fails() throws IOException {
    Files.createDirectories(directory.resolve(TEMP).resolve("obstacle"));
    try (AuditSink sink = open()) {
      assertBoundedAndAccountedFor(append(sink, 30));
    }
  }

  @Test
  void appends_do_not_wait_for_compression() throws IOException {
    CompletableFuture<Void> released = new CompletableFuture<>();
    ExecutorService archiver = Executors.newSingleThreadExecutor();
    archiver.execute(released::join);
    try (AuditSink sink = open(archiver)) {
      append(sink, 3);

      assertThat(files()).hasSize(3).noneMatch(file -> file.toString().endsWith(".gz"));
    } finally {
      released.complete(null);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {ROTATED, "audit.log", TEMP, ROTATED + ".gz"})
  void a_restart_completes_a_rotation_that_crashed_after_creating(String name) throws IOException {
    Files.createFile(directory.resolve(name));
    Files.writeString(directory.resolve(ROTATED), "old\n");

    try (AuditSink sink = open()) {
      assertThat(files()).containsExactly(directory.resolve(ROTATED + ".gz"), log());
      List<String> lines = append(sink, 2);

      assertThat(contents()).containsExactly("old\n", lines.get(0), lines.get(1));
    }
  }

  @Test
  void foreign_files_and_a_log_that_predates_the_limit_are_kept() throws IOException {
    String large = "x".repeat(MAX_BYTES);
    List<String> names =
        List.of(
            "audit.log", "audit.log.1", "audit.log-20261224", "n2-" + ROTATED, ROTATED + ".bak");
    for (String name : names) {
      Files.writeString(directory.resolve(name), large);
    }

    try (AuditSink sink = open()) {
      append(sink, 30);
    }

    assertThat(deletions).hasPositiveValue();
    assertThat(contents()).filteredOn(large::equals).hasSameSizeAs(names);
  }

  @Test
  void no_file_is_changed_in_a_directory_that_was_mounted_later(@TempDir Path elsewhere)
      throws IOException {
    try (AuditSink sink = open()) {
      Files.move(directory, elsewhere.resolve("hidden"));
      Files.writeString(Files.createDirectory(directory).resolve(ROTATED), "x".repeat(MAX_BYTES));
      Files.writeString(log(), "earlier\n");

      assertThatThrownBy(() -> append(sink, 30)).hasMessageContaining("mounted over");
    }

    assertThat(files()).containsExactly(directory.resolve(ROTATED), log());
    assertThat(log()).hasContent("earlier");
  }

  @Test
  void a_link_is_refused_rather_than_renamed() throws IOException {
    Files.createSymbolicLink(log(), Files.createFile(directory.resolve("target")));

    assertThatThrownBy(this::open).hasMessageContaining("requires a regular file");
  }

  @Test
  void a_file_and_its_compressed_copy_count_once_after_a_crash() throws IOException {
    Files.writeString(directory.resolve("audit.log.0000000006-29991224T080000Z"), "older\n");
    Files.writeString(directory.resolve(ROTATED), "x".repeat(MAX_BYTES / 2));
    Files.copy(directory.resolve(ROTATED), directory.resolve(ROTATED + ".gz"));

    open().close();

    assertThat(deletions).hasValue(0);
  }

  @Test
  void a_link_with_the_name_of_a_rotated_file_is_ignored() throws IOException {
    Path kek = Files.writeString(directory.resolve("kek"), "secret");
    Path link = Files.createSymbolicLink(directory.resolve(ROTATED), kek);

    try (AuditSink sink = open()) {
      append(sink, 30);
    }

    assertThat(link).isSymbolicLink();
  }

  @Test
  void a_sequence_number_that_would_overflow_its_digits_is_refused() throws IOException {
    Files.createFile(directory.resolve("audit.log.9999999999-20260101T000000Z.gz"));

    assertThatThrownBy(this::open).hasMessageContaining("implausible number");
  }
}
