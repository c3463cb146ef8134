// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.command.TimeArguments;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AuditCommandTest {
  @TempDir Path directory;

  private Path auditLog(String name, String... lines) throws IOException {
    return Files.write(directory.resolve(name), List.of(lines));
  }

  private static String line(Instant time, String principal, String name, String outcome) {
    return """
    {"time":"%s","principal":"%s","address":"10.0.0.7","operation":"value.get","request":"GET /v1/values/%s","resources":["secret/%s"]%s}\
    """
        .formatted(time, principal, name, name, outcome);
  }

  @Test
  void audit_logs_are_filtered_and_merged_in_chronological_order() throws IOException {
    Instant now = Instant.parse("2026-12-24T08:00:00.123Z");
    Path first =
        auditLog(
            "one",
            line(now, "billing", "app/db", ",\"outcome\":\"ok\",\"version\":3"),
            line(now, "billing", "other", ",\"outcome\":\"ok\""),
            "{\"time\":\"2026-12-2");
    Path second =
        auditLog(
            "other",
            line(now.minusSeconds(60), "alice", "app/db", ",\"outcome\":\"NOT_PERMITTED\""));

    Output output =
        Output.of("audit", first.toString(), second.toString(), "--name", "secret/app/");

    assertThat(output.out())
        .isEqualTo(
            """
            2026-12-24T07:59:00Z  NOT_PERMITTED  alice  10.0.0.7  value.get  secret/app/db
            2026-12-24T08:00:00Z  ok  billing  10.0.0.7  value.get  secret/app/db  version 3
            """);
    assertThat(output.err()).contains("skipping a truncated or malformed line");
    assertThat(Output.of("audit", first.toString(), "--caller", "alice").out()).isEmpty();
    assertThat(Output.of("audit", first.toString(), "--since", "2026-12-25").out()).isEmpty();
  }

  private static String lineOf(String principal, String displayName) {
    String rest = ",\"outcome\":\"ok\",\"display_name\":\"%s\"".formatted(displayName);
    return line(Instant.EPOCH, principal, "a", rest);
  }

  @Test
  void a_person_is_found_by_name_unless_it_is_ambiguous() throws IOException {
    String log =
        auditLog(
                "one",
                lineOf("auth/oidc/sub:1", "oidc-dana"),
                lineOf("auth/oidc/sub:1", "oidc-eric"),
                lineOf("auth/oidc/sub:2", "oidc-eric"))
            .toString();

    Output dana = Output.of("audit", log, "--caller", "dana");

    assertThat(dana.out()).hasLineCount(1).contains("ok  oidc-dana (auth/oidc/sub:1)  10.0.0.7");
    assertThat(dana.err()).contains("dana is the principal auth/oidc/sub:1");
    assertThat(Output.of("audit", log, "--caller", "auth/oidc/sub:1").out()).hasLineCount(2);
    assertThat(Output.of("audit", log, "--caller", "oidc-eric").err())
        .contains("PRINCIPAL_AMBIGUOUS", "auth/oidc/sub:1", "auth/oidc/sub:2");
  }

  @Test
  void a_record_with_a_field_from_a_newer_version_is_not_skipped() throws IOException {
    Path log =
        auditLog("one", line(Instant.EPOCH, "alice", "a", ",\"outcome\":\"ok\",\"added\":1"));

    assertThat(Output.of("audit", log.toString()).out()).contains("alice");
  }

  @Test
  void a_request_denied_before_parsing_is_matched_by_its_path() throws IOException {
    String record = line(Instant.EPOCH, "", "app/db", ",\"outcome\":\"TOKEN_UNKNOWN\"");
    String file = auditLog("one", record.replace("[\"secret/app/db\"]", "[]")).toString();

    assertThat(Output.of("audit", file, "--name", "secret/app/").out())
        .contains("GET /v1/values/app/db");
    assertThat(Output.of("audit", file, "--name", "secret/other/").out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/team/kv/data/app/db, team/kv/app/db, 1",
    "/v1/team/kv/data/app/db, team/kv/, 1",
    "/v1/team/kv/data/app/db, secret/app/db, 0",
    "/v1/values/app/db, secret/, 1",
    "/v1/values/app/db, team/kv/app/, 1",
    "/v1/values/app/db, team/kv/web/, 0",
  })
  void a_record_without_resources_is_found_in_any_mount_that_it_may_concern(
      String target, String prefix, int matches) throws IOException {
    String record =
        line(Instant.EPOCH, "", "a", ",\"outcome\":\"INPUT_MALFORMED\"")
            .replace("[\"secret/a\"]", "[]")
            .replace("/v1/values/a", target);

    assertThat(Output.of("audit", auditLog("one", record).toString(), "--name", prefix).out())
        .hasLineCount(matches);
  }

  @Test
  void a_path_starts_with_its_mount() throws IOException {
    String record = line(Instant.EPOCH, "app", "app/db", ",\"outcome\":\"ok\"");
    String file = auditLog("one", record, record.replace("secret/", "team/kv/")).toString();

    assertThat(Output.of("audit", file, "--name", "team/kv/app/").out())
        .hasLineCount(1)
        .contains("team/kv/app/db");
    assertThat(Output.of("audit", file, "--name", "secret/unused"))
        .isEqualTo(new Output(0, "", "No record matches.\n"));
    assertThat(Output.of("audit", file, "--name", "app/"))
        .matches(output -> output.code() == 2 && output.err().contains("try --name secret/app/."));
  }

  @Test
  void records_can_be_filtered_by_token() throws IOException {
    String record = line(Instant.EPOCH, "app", "app/db", ",\"outcome\":\"ok\",\"token\":\"5f1c\"");
    String file = auditLog("one", record, record.replace("5f1c", "09ab")).toString();

    assertThat(Output.of("audit", file, "--caller", "5f1c").out())
        .isEqualTo(
            "1970-01-01T00:00:00Z  ok  app  10.0.0.7  value.get  secret/app/db  token 5f1c\n");
  }

  @Test
  void a_summary_shows_its_count() throws IOException {
    String summary =
        """
        {"time":"2026-12-24T08:00:00Z","principal":"","address":"10.0.0.7","operation":"audit.summary","request":"","resources":[],"outcome":"TOKEN_UNKNOWN","count":9}\
        """;

    assertThat(Output.of("audit", auditLog("one", summary).toString()).out())
        .isEqualTo("2026-12-24T08:00:00Z  TOKEN_UNKNOWN  -  10.0.0.7  audit.summary  count 9\n");
  }

  @ParameterizedTest
  @CsvSource({
    "today, 2026-12-23T23:00:00Z",
    "yesterday, 2026-12-22T23:00:00Z",
    "2h, 2026-12-24T06:00:00Z",
    "2026-12-01, 2026-11-30T23:00:00Z",
    "2026-12-01T10:00:00Z, 2026-12-01T10:00:00Z",
  })
  void relative_and_absolute_times_are_parsed(String text, Instant expected) {
    Instant now = Instant.parse("2026-12-24T08:00:00Z");

    assertThat(TimeArguments.parseTime(text, now, ZoneId.of("Europe/Berlin"))).isEqualTo(expected);
  }

  @Test
  void a_malformed_time_is_rejected_with_examples() {
    assertThat(TimeArguments.parseDuration("30d")).isEqualTo(Duration.ofDays(30));
    assertThat(Output.of("audit", "file", "--since", "soon").err()).contains("Examples: yesterday");
    assertThat(Output.of("audit", "file", "--since", "2026-13-01").err()).contains("yesterday");
  }

  private static Path gzip(Path file) throws IOException {
    Path compressed = Path.of(file + ".gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
      Files.copy(file, out);
    }
    return compressed;
  }

  private static String requestBy(String principal, long second) {
    return line(Instant.ofEpochSecond(second), principal, "a", ",\"outcome\":\"ok\"");
  }

  @Test
  void rotated_and_compressed_files_are_read_once_and_in_order() throws IOException {
    Path manual = gzip(auditLog("log", requestBy("ann", 1)));
    Path rotated = auditLog("log.0000000001-20261224T080000Z", requestBy("bob", 2));
    Path current = auditLog("log", requestBy("eve", 3));

    Output output =
        Output.of(
            "audit",
            current.toString(),
            rotated.toString(),
            gzip(rotated).toString(),
            manual.toString());

    assertThat(output.out()).hasLineCount(3).containsSubsequence("ann", "bob", "eve");
  }

  @Test
  void a_truncated_compressed_file_is_an_error() throws IOException {
    Path file = gzip(auditLog("log", requestBy("ann", 1)));
    byte[] whole = Files.readAllBytes(file);
    for (int length : List.of(5, whole.length - 1)) {
      Files.write(file, Arrays.copyOf(whole, length));

      assertThat(Output.of("audit", file.toString()).err()).contains("Cannot read all of " + file);
    }
  }

  @Test
  void a_directory_or_another_kind_of_file_is_refused() throws IOException {
    Path backup = Files.writeString(directory.resolve("backup"), "PAWLSNP");

    assertThat(Output.of("audit", directory.toString()).err()).contains("is a directory");
    assertThat(Output.of("audit", backup.toString()).err()).contains("is not an audit log");
  }
}
