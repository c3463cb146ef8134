// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static io.pawl.app.cli.Output.stderrOnTerminal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.pawl.app.cli.Output;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Recovers single values from a backup. */
final class BackupGetTest {
  private static final byte[] BINARY = {0, -1, '\r', '\n'};
  private static final Map<String, Object> FIELDS =
      Map.of("user", "zoë", "port", 5432, "tls", Map.of("verify", true));

  @TempDir private static Path home;
  private static TestNode node;
  private static PawlClient pawl;
  private static Path backup;

  @BeforeAll
  static void takeBackup() throws IOException {
    node = new TestNode(home).start();
    pawl = node.http().pawlClient();
    VaultApiClient vault = pawl.vaultApi();
    vault.write("secret/metadata/expired", Map.of("delete_version_after", "1s"));
    pawl.put("secret/expired", "stale");
    List.of("first", "second", "third").forEach(text -> pawl.put("secret/db", text));
    vault.write("secret/destroy/db", Map.of("versions", List.of(1)));
    pawl.delete("secret/db", Condition.NONE).orThrow();
    vault.write("secret/metadata/unwritten", Map.of("max_versions", 2));
    vault.write("sys/auth/approle", Map.of("type", "approle"));
    vault.write("sys/mounts/team", Map.of("type", "kv-v2"));
    vault.write("team/data/db", Map.of("data", FIELDS));
    pawl.put("team/binary", BINARY, "image/png", Condition.NONE).orThrow();
    backup = home.resolve("backup");
    assertThat(pawl.cluster().backup(backup).length()).isPositive();
  }

  @AfterAll
  static void stopNode() {
    pawl.close();
    node.close();
  }

  @ParameterizedTest
  @CsvSource({"db, application/json", "binary, image/png"})
  void a_purged_value_is_written_back_exactly(String name, String type) {
    String path = "team/" + name;
    PawlClient.Value original = pawl.get(path).orElseThrow();
    pawl.deleteWithHistory(path, Condition.NONE).orThrow();
    Path file = home.resolve(name + ".recovered");

    Output get = run("get", path, "--out=" + file);
    Output put =
        Output.of(
            "put",
            path,
            "--in=" + file,
            "--type=" + type,
            "--addr=" + node.http().url(),
            Output.UNTIL_DEADLINE);

    assertThat(get.out()).endsWith(" bytes of " + type + "\n");
    assertThat(put.code()).as(put.err()).isZero();
    PawlClient.Value recovered = pawl.get(path).orElseThrow();
    assertThat(recovered.bytes()).isEqualTo(original.bytes());
    assertThat(recovered.mediaType()).isEqualTo(original.mediaType());
  }

  @Test
  void selects_a_field_or_a_version() {
    assertThat(run("get", "team/db//user")).isEqualTo(new Output(0, "zoë", ""));
    assertThat(run("get", "secret/db", "--version=2")).isEqualTo(new Output(0, "second", ""));
  }

  @Test
  void a_deleted_version_must_be_requested_by_number() {
    assertFails(run("get", "secret/db"), "--version 3");
    assertThat(run("get", "secret/db", "--version=3"))
        .isEqualTo(
            new Output(0, "third", "Warning: version 3 of secret/db is deleted or has expired.\n"));
  }

  @Test
  void an_expired_version_counts_as_deleted() {
    Deadline.await(
        () -> "it expires", () -> run("list", "secret/expired").out().contains("deleted"));

    assertFails(run("get", "secret/expired"), "--version 1");
    assertThat(run("get", "secret/expired", "--version=1").out()).isEqualTo("stale");
  }

  @ParameterizedTest
  @CsvSource({
    "secret/db --version=1, was destroyed",
    "secret/db --version=4, no version 4",
    "secret/binary, no value secret/binary",
    "secret/unwritten, no value secret/unwritten",
    "team/db//missing, FIELD_UNKNOWN",
    "auth/approle/db, such as secret/ or team/.",
    "db, Did you mean secret/db?",
    "secret/d, no value secret/d",
  })
  void explains_why_it_cannot_read_a_value(String arguments, String reason) {
    assertFails(run("get", arguments.split(" ")), reason);
  }

  @Test
  void lists_every_version_under_a_prefix_in_one_mount() {
    assertThat(run("list", "secret/d").out())
        .matches("1 +destroyed .* secret/db\n2 +6 .* secret/db\n3 +deleted .* secret/db\n");
  }

  @Test
  void prints_nothing_from_a_modified_backup() throws IOException {
    Path modified = Files.copy(backup, home.resolve("modified"));
    Files.write(modified, new byte[1], StandardOpenOption.APPEND);

    assertFails(runOn(modified, node.kek, "get", "secret/db", "--version=2"), "SNAPSHOT_MALFORMED");
    assertFails(runOn(modified, node.kek, "list"), "SNAPSHOT_MALFORMED");
  }

  @ParameterizedTest
  @MethodSource("io.pawl.core.internal.replica.GoldenStates#frozenVersions")
  void reads_the_golden_backups(int version) throws IOException {
    GoldenFiles golden = GoldenFiles.of(version);
    // Overwriting a generated KEK keeps the file's permissions private.
    Path kek =
        Files.write(
            TestNode.newKek(home.resolve("kek-v" + version)), Files.readAllBytes(golden.kek()));

    assertThat(runOn(golden.backup(), kek, "get", "secret/app/db").out()).isEqualTo("newer");
    assertThat(runOn(golden.backup(), kek, "get", "kv/a//key").out()).isEqualTo("value");
    assertThat(runOn(golden.backup(), kek, "list").out())
        .contains("secret/app/db", "secret/gone", "kv/a");
  }

  @Test
  void writing_and_checking_a_backup_show_progress_only_on_a_terminal() {
    String address = "--addr=" + node.http().url();
    String kek = "--kek=" + node.kek;

    assertThat(Output.of("backup", "create", home + "/quiet", address, Output.UNTIL_DEADLINE).err())
        .isEmpty();
    assertThat(run("check").err()).isEmpty();

    assertThat(
            stderrOnTerminal("backup", "create", home + "/shown", address, Output.UNTIL_DEADLINE))
        .startsWith("\rWaiting for the member to write the backup...\n")
        .endsWith("\rDownloading: 0 MiB (100%)\n");
    assertThat(stderrOnTerminal("backup", "check", home + "/shown", kek))
        .contains("\rAuthenticating: 0 MiB (100%)\n")
        .endsWith("\rDecrypting values: 0 MiB (100%)\n");
  }

  private static void assertFails(Output output, String reason) {
    assertThat(output.code()).isNotZero();
    assertThat(output.out()).isEmpty();
    assertThat(output.err()).contains(reason);
  }

  private static Output run(String verb, String... arguments) {
    return runOn(backup, node.kek, verb, arguments);
  }

  private static Output runOn(Path file, Path kek, String verb, String... arguments) {
    String[] command = {"backup", verb, file.toString(), "--kek=" + kek};
    return Output.of(ObjectArrays.concat(command, arguments, String.class));
  }
}
