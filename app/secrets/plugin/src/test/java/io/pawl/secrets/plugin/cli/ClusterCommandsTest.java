// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.command.Console;
import io.pawl.app.harness.PawlJvm;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client commands against a single-node cluster. */
final class ClusterCommandsTest {
  private static DevNode node;

  @TempDir private Path directory;

  @BeforeAll
  static void startNode() throws IOException {
    node = new DevNode(/* port= */ 0);
    node.start(
        fault -> {
          throw fault;
        });
  }

  @AfterAll
  static void stopNode() throws IOException {
    node.close();
  }

  private static String[] onCluster(String... command) {
    return Stream.concat(Stream.of(command), Stream.of("--addr", node.url(), Output.UNTIL_DEADLINE))
        .toArray(String[]::new);
  }

  private static Output pawl(String... command) {
    return Output.of(onCluster(command));
  }

  private static Output put(String name, String plaintext, String... options) {
    String[] command =
        Stream.concat(Stream.of("put", name), Stream.of(options)).toArray(String[]::new);
    return Output.withInput(plaintext, onCluster(command));
  }

  @Test
  void a_conditional_write_requires_the_expected_version() {
    assertThat(put("secret/app/a", "one", "--if-version", "0").out())
        .isEqualTo("stored: secret/app/a, version 1\n");
    assertThat(put("secret/app/a", "two", "--if-version", "0").err())
        .startsWith("VERSION_MISMATCH: ");
    assertThat(put("secret/app/a", "two", "--if-version", "1", "--json").out())
        .isEqualTo(
            "{\"schema\":\"pawl.put/1\",\"outcome\":\"stored\",\"name\":\"secret/app/a\",\"version\":2}\n");
    Output stale = pawl("delete", "secret/app/a", "--if-version", "1");
    assertThat(stale.code()).isEqualTo(11);
    assertThat(stale.err()).contains("secret/app/a is at version 2, not 1.");

    assertThat(pawl("get", "secret/app/a")).isEqualTo(new Output(0, "two", ""));
    assertThat(pawl("get", "secret/app/a", "--version", "1").out()).isEqualTo("one");
  }

  @Test
  void a_deleted_value_can_be_restored_until_its_history_is_deleted() {
    put("secret/app/b", "text");
    assertThat(pawl("delete", "secret/app/b").out())
        .isEqualTo("deleted: secret/app/b, version 1\n");
    assertThat(pawl("get", "secret/app/b").err()).startsWith("VALUE_UNKNOWN: ");

    assertThat(pawl("undo", "secret/app/b").out()).isEqualTo("stored: secret/app/b, version 2\n");
    assertThat(pawl("get", "secret/app/b").out()).isEqualTo("text");
    assertThat(pawl("history", "secret/app/b").out())
        .matches("1 +deleted  .*Z  secret/app/b\n2 +4  .*Z  secret/app/b\n");

    pawl("delete", "secret/app/b", "--history");
    assertThat(pawl("undo", "secret/app/b").err()).startsWith("VALUE_UNKNOWN: ");
  }

  @Test
  void put_stores_fields_from_arguments_files_and_standard_input() throws IOException {
    Path file = Files.writeString(directory.resolve("key"), "from a file\n");

    put("secret/kv", "piped\n", "a=1=2", "b=", "c=@" + file, "d=-", "e=\\@x", "--allow-empty");

    assertThat(pawl("get", "secret/kv").out())
        .isEqualTo(
            "{\"a\":\"1=2\",\"b\":\"\",\"c\":\"from a file\\n\",\"d\":\"piped\\n\",\"e\":\"@x\"}");
    assertThat(pawl("history", "secret/kv", "--json").out()).contains("application/json");
    for (String wrong :
        List.of("s3cret", "b=@s3cret", "a=s3cret", "b=-", "--in=" + file, "--dotenv")) {
      assertThat(put("secret/kv", "piped", "a=-", wrong))
          .as(wrong)
          .matches(output -> output.code() == 2 && !output.err().contains("s3cret"));
    }
  }

  @Test
  void a_dotenv_file_goes_in_and_out() {
    put("secret/dotenv", "# Billing\nUSER=zoë\nexport KEY=\"it's $1\"\n", "--dotenv");
    put("secret/plain", "USER=sa");

    assertThat(put("secret/dotenv", "", "--dotenv").err()).contains("nothing was stored");
    assertThat(pawl("get", "secret/dotenv//KEY").out()).isEqualTo("it's $1");
    assertThat(pawl("get", "secret/dotenv", "--dotenv").out())
        .isEqualTo("USER='zoë'\nKEY=\"it's \\$1\"\n");
    assertThat(pawl("get", "secret/plain", "--dotenv").err()).startsWith("FIELD_UNKNOWN");
  }

  @Test
  void get_prints_one_field() {
    put("secret/fields/db", "{\"user\": \"sa\"}");

    assertThat(pawl("get", "secret/fields/db//user")).isEqualTo(new Output(0, "sa", ""));
    assertThat(pawl("get", "secret/fields/db//usr").err())
        .startsWith("FIELD_UNKNOWN: secret/fields/db is not a JSON object with the field usr");
    assertThat(pawl("get", "secret/fields/db#user").err()).contains("write PATH//FIELD");
  }

  @Test
  void access_explain_shows_the_deciding_rule_and_the_ones_that_it_overrides() {
    String path = "secret/app/shared/a";
    assertThat(pawl("access", "explain", "app:bob", path).out())
        .contains("Denied: no rule matches " + path + ".\n");

    pawl("allow", "app:bob", "read", "secret/app/");
    pawl("allow", "bob", "read", "secret/app/shared/");
    assertThat(pawl("access", "explain", "bob", path).out())
        .isEqualTo(
"""
application app:bob has the policies default, principal:bob.
Allowed to read, by the most specific rule that matches:
  secret/data/app/shared/*  read  (from principal:bob)
These rules also match, but do not count:
  secret/data/app/*  read  (from principal:bob)
This describes a certificate with its name.
""");

    pawl("deny", "bob");
    assertThat(pawl("access", "explain", "bob", path).out()).contains("`pawl deny` overrides");
    pawl("readmit", "bob");
  }

  @Test
  void tokens_and_permissions_can_be_granted_listed_and_revoked() {
    assertThat(pawl("token", "create", "alice", "--ttl", "30d").out()).matches("pawl_[\\w-]{32}\n");
    String listed = pawl("token", "list").out();
    assertThat(listed).containsPattern("\\w+  alice +default,principal:alice  ");
    String id = listed.replaceAll("(?s).*?(\\w+)  alice.*", "$1");
    assertThat(pawl("token", "revoke", id).out()).isEqualTo("revoked: " + id + "\n");
    assertThat(pawl("token", "revoke", id).err()).startsWith("TOKEN_NOT_FOUND: ");

    assertThat(pawl("allow", "app:alice", "read", "secret/app/").out())
        .isEqualTo(
            "application app:alice may read secret/app/\nThis affects 0 tokens, and any certificate with its name.\n");
    pawl("allow", "alice", "write", "secret/app/mail/");
    assertThat(pawl("access", "list").out())
        .containsPattern(
            "application +app:alice +0 +- +read secret/app/; write secret/app/mail/; policy default\n");
    assertThat(pawl("deny", "alice", "secret/app/").code()).isEqualTo(2);
    assertThat(pawl("disallow", "alice", "secret/app/").out())
        .contains("no longer has a grant on secret/app/");
    assertThat(pawl("disallow", "alice", "secret/app/").err()).startsWith("RULE_UNKNOWN: ");

    pawl("deny", "alice");
    assertThat(pawl("access", "list", "alice").out())
        .contains("DENIED. Otherwise: write secret/app/mail/");
    assertThat(pawl("allow", "alice").err()).contains("`pawl readmit alice`");
    assertThat(pawl("readmit", "alcie").err()).contains("Did you mean the application app:alice?");
    assertThat(pawl("readmit", "alice").out()).startsWith("application app:alice is readmitted\n");
    assertThat(pawl("allow", "alice", "read").err()).contains("Missing PREFIX.");
  }

  @Test
  void a_prefix_in_the_syntax_of_a_policy_gets_a_warning() {
    for (String prefix : List.of("secret/app/*", "secret/data/app/", "secret/metadata/app/")) {
      assertThat(pawl("allow", "app:carol", "read", prefix).err())
          .contains(prefix + " is taken literally");
      pawl("disallow", "carol", prefix);
    }
    assertThat(pawl("allow", "carol", "read", "secret/database/").err()).isEmpty();
    pawl("disallow", "carol", "secret/database/");
  }

  @Test
  void a_denial_covers_a_token_that_was_created_with_policies() {
    put("secret/billing/db", "s3cret");
    Output.withInput(
        "path \"secret/data/billing/*\" { capabilities = [\"read\"] }",
        onCluster("policy", "put", "team"));
    pawl("allow", "app:ci", "read", "secret/billing/");
    Output created = pawl("token", "create", "ci", "--policy", "team,taem");
    try (PawlClient ci =
        PawlClient.connect(ClientSettings.of(node.url()).withToken(created.out().strip()))) {
      assertThat(ci.get("secret/billing/db")).isPresent();

      assertThat(pawl("deny", "ci").out())
          .startsWith("application app:ci is denied\nThis affects 1 token,");

      assertThatThrownBy(() -> ci.get("secret/billing/db")).hasMessageContaining("pawl deny");
    } finally {
      pawl("readmit", "ci");
    }
    assertThat(created.err())
        .contains("\"taem\" does not exist", "never expires")
        .doesNotContain("team");
  }

  @Test
  void a_denial_that_leaves_a_token_of_that_name_working_lists_it_and_fails() {
    try (PawlClient client = PawlClient.connect(node.url())) {
      client
          .vaultApi()
          .write("auth/token/create", Map.of("policies", "default", "display_name", "nightly"));
    }

    Output denial = pawl("deny", "--new", "app:nightly");
    pawl("readmit", "nightly");

    assertThat(denial.out())
        .contains("nightly is denied", "still work", "of token-nightly (auth/token/");
    assertThat(denial.code()).isEqualTo(11);
  }

  private static Output exec(String option, String script) {
    return Exec.run("--addr", node.url(), option, "--", "/bin/sh", "-c", script);
  }

  @Test
  void exec_exports_values_as_variables_and_propagates_the_exit_code() {
    String all = "--env-prefix=X_=secret/env/";
    put("secret/env/db/password", "s3cret");
    put("secret/env/json", "{\"user\": \"sa\", \"port\": 5}");

    assertThat(exec(all, "test $X_DB_PASSWORD$X_JSON_USER$X_JSON_PORT = s3cretsa5 && exit 7"))
        .isEqualTo(new Output(7, "", ""));
    assertThat(exec("--env=PATH=secret/env/db/password", "test $PATH = s3cret").code()).isZero();
    assertThat(exec("--env=user=secret/env/json//user", "test $user = sa").code()).isZero();
    assertThat(exec("--env=A=secret/env/json//none", "true").err())
        .contains("secret/env/json is not a JSON object with the field none");
    assertThat(Exec.run(onCluster("--json", all, "true"))).isEqualTo(new Output(0, "", ""));
    assertThat(Exec.run(onCluster(all, "no-such-program")).code()).isEqualTo(127);

    put("secret/env/db-password", "y");
    assertThat(exec(all, "true").err()).contains("one value maps to the variable X_DB_PASSWORD.");
    put("secret/env/json", "{\"user\": \"s3cret\\u0000\"}");
    assertThat(exec("--env=A=secret/env/json//user", "true").err())
        .contains("A would contain a NUL")
        .doesNotContain("s3cret");
  }

  @Test
  void exec_does_not_let_the_author_of_a_value_choose_a_dangerous_variable() {
    put("secret/evil/bash/env", "$(exit 1)");
    put("secret/evil/ld", "{\"preload\": \"/evil.so\"}");

    assertThat(
            exec("--env-prefix=X_=secret/evil/", "env | grep -qE '^(BASH_ENV=.\\(|LD_.*evil)'")
                .code())
        .isEqualTo(1);
    put("secret/loader/preload", "/evil.so");
    assertThat(exec("--env-prefix=LD_=secret/loader/", "true").err()).contains("[LD_PRELOAD]");
    for (String prefix : List.of("", "_", "L", "LD", "BASH_", "npm_")) {
      assertThat(exec("--env-prefix=" + prefix + "=secret/evil/", "true").err())
          .as(prefix)
          .startsWith("INPUT_MALFORMED");
    }
  }

  @Test
  void exec_exports_fields_under_their_own_names_unless_they_are_inherited_or_load_code() {
    String fields = "--env-fields=secret/own";
    put("secret/own", "", "DB_USER=sa", "db_password=s3cret");
    assertThat(exec(fields, "test $DB_USER$db_password = sas3cret").code()).isZero();

    // The build sets SOFTHSM2_CONF.
    put("secret/own", "", "SOFTHSM2_CONF=x", "PAWL_TOKEN=x", "GNUMAKEFLAGS=x", "a-b=x", "OPTIND=x");
    assertThat(exec(fields, "true").err())
        .contains(
            "inherited variables [SOFTHSM2_CONF]",
            "[GNUMAKEFLAGS, PAWL_TOKEN] can load code",
            "[OPTIND, a-b] are invalid");

    put("secret/own", "", "NODE_OPTIONS=trusted");
    String exception = "--env=NODE_OPTIONS=secret/own//NODE_OPTIONS";
    assertThat(Exec.run(onCluster(fields, exception, "printenv", "NODE_OPTIONS")).out())
        .isEqualTo("trusted\n");
  }

  @Test
  void exec_without_variables_is_a_usage_error_even_without_an_address() {
    Output output = Output.of("exec", "app/", "--", "env");

    assertThat(output.code()).isEqualTo(2);
    assertThat(output.err()).contains("--env, --env-fields or --env-prefix");
  }

  @Test
  void exec_does_not_let_the_author_of_a_value_override_an_inherited_variable() {
    // The build sets this variable.
    put("secret/inherited/conf", "/evil");

    assertThat(exec("--env-prefix=SOFTHSM2_=secret/inherited/", "true").err())
        .contains("override the inherited variables [SOFTHSM2_CONF]");
  }

  @Test
  void apply_changes_multiple_values_atomically() {
    String changes =
        "{\"changes\": [{\"put\": \"secret/many/1\", \"text\": \"a\"}, {\"put\": \"secret/many/2\", \"text\":"
            + " \"b\"%s}]}";

    assertThat(Output.withInput(changes.formatted(", \"if\": \"7\""), onCluster("apply")).code())
        .isEqualTo(11);
    assertThat(pawl("list", "secret/many/").out()).isEmpty();
    assertThat(Output.withInput(changes.formatted(""), onCluster("apply")).out())
        .startsWith("2 changes, revision ");
    assertThat(pawl("list", "secret/many/").out())
        .hasLineCount(2)
        .contains("secret/many/1", "secret/many/2");
  }

  @Test
  void watch_exits_when_its_output_pipe_is_closed() {
    put("secret/watched/1", "a");
    put("secret/watched/2", "b");
    ByteArrayOutputStream oneLine =
        new ByteArrayOutputStream() {
          @Override
          public void write(byte[] bytes) throws IOException {
            if (size() > 0) {
              throw new IOException("Broken pipe");
            }
            super.write(bytes);
          }
        };
    Console console =
        new Console(new ByteArrayInputStream(new byte[0]), oneLine, new ByteArrayOutputStream());

    assertThat(Pawl.run(console, onCluster("watch", "secret/watched/", "--from", "0")))
        .isEqualTo(141);
    assertThat(oneLine.toString(StandardCharsets.UTF_8))
        .matches("\\d+ stored 1 secret/watched/1\n");
  }

  @Test
  void get_replaces_the_output_file_with_one_that_only_the_owner_can_read() throws IOException {
    put("secret/app/file", "s3cret");
    Path file = Files.writeString(directory.resolve("file"), "a longer text");
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);

    assertThat(pawl("get", "secret/app/file", "--out", link.toString()).out())
        .isEqualTo("secret/app/file, version 1: 6 bytes\n");
    assertThat(file).hasContent("s3cret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(link).isSymbolicLink();
  }

  /** Simulates {@code pawl get secret/app/log --out /dev/stdout >> log}. */
  @Test
  @EnabledOnOs(value = LINUX, disabledReason = "Needs /dev/stdout to link to /proc")
  void get_does_not_truncate_a_file_that_the_shell_opened_for_appending() throws Exception {
    put("secret/app/log", "s3cret");
    Path log = Files.writeString(directory.resolve("log"), "earlier\n");
    ProcessBuilder pawl = new ProcessBuilder(new ArrayList<>(PawlJvm.pawl()));
    pawl.environment().remove("HOME");
    pawl.command()
        .addAll(Stream.of(onCluster("get", "secret/app/log", "--out", "/dev/stdout")).toList());

    assertThat(
            pawl.redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start()
                .waitFor())
        .isZero();
    assertThat(log).hasContent("earlier\ns3cret");
  }

  @Test
  void a_replaced_key_can_be_retired_once_its_values_have_been_reencrypted() {
    put("secret/app/old", "text");
    String old =
        pawl("keys", "list")
            .out()
            .lines()
            .filter(line -> line.contains("storage"))
            .findFirst()
            .orElseThrow()
            .replaceFirst(" .*", "");
    assertThat(pawl("keys", "retire", old).err())
        .contains("KEY_ACTIVE", "`pawl rotate --purpose storage`");

    assertThat(pawl("rotate", "--purpose", "storage").out()).startsWith("rotated: new key ");
    Deadline.await(
        () -> pawl("keys", "list").out(),
        () -> pawl("keys", "list").out().contains("left to re-encrypt: 0\n"));
    assertThat(pawl("keys", "retire", old).out()).startsWith("retired: key " + old);
    assertThat(pawl("keys", "list").out()).doesNotContain(old);
    assertThat(pawl("get", "secret/app/old").out()).isEqualTo("text");
  }

  @Test
  void the_rotation_schedule_can_be_set_shown_and_turned_off() {
    assertThat(pawl("rotate", "--every", "30d").out()).isEqualTo("scheduled rotation: every 30d\n");
    assertThat(pawl("keys", "list").out()).contains("scheduled rotation: every 30d\n");
    assertThat(pawl("rotate", "--every", "90m").out()).contains("every 1h30m\n");
    assertThat(pawl("rotate", "--every", "59m").err()).contains("at least an hour");
    assertThat(pawl("rotate").err()).contains("either --purpose or --every");

    assertThat(pawl("rotate", "--every", "off").err()).isEmpty();
    assertThat(pawl("keys", "list").out()).contains("scheduled rotation: off\n");
  }

  @Test
  void members_reports_whether_the_cluster_has_a_quorum() throws IOException {
    assertThat(pawl("members", "list"))
        .matches(status -> status.code() == 0 && status.out().contains("leader"));

    try (TestCluster two =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore", "mvstore")) {
      String addresses = two.member(0).url() + "," + two.member(1).url();
      two.stop(1);
      String[] members = {"members", "list", "--addr", addresses};
      Deadline.await(() -> "the cluster loses its quorum", () -> Output.of(members).code() == 10);
      assertThat(Output.of(members).out()).contains("n2: Unreachable.");
    }
  }
}
