// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** A secret has the same path in every command. */
final class SecretPathProperties {
  private static Path home;
  private static TestNode node;

  @BeforeContainer
  static void startNode() throws IOException {
    home = Files.createTempDirectory("pawl-paths");
    node = new TestNode(home);
    node.auditLog = home.resolve("audit.log");
    node.start();
    pawl("mount", "add", "kv-v2", "--path", "billing");
    pawl("mount", "add", "kv-v2", "--path", "team/a");
    pawl("mount", "add", "kv", "--path", "team/old/v1");
  }

  @AfterContainer
  static void stopNode() throws IOException {
    node.close();
    TestDirectories.delete(home);
  }

  @Example
  void a_path_that_starts_with_a_mount_is_in_that_mount() {
    assertThat(succeeded(run("s3cret", "put", "billing/db"))).startsWith("stored: billing/db,");
    pawl("allow", "app:ci", "read", "billing/");

    String token = node.http().createToken("ci").token();
    assertThat(node.http().send("GET", "/v1/billing/data/db", "", "X-Vault-Token", token).body())
        .contains("s3cret");
    assertThat(node.http().get("/v1/secret/data/billing/db").statusCode()).isEqualTo(404);
    assertThat(succeeded(audit("billing/db"))).contains("value.put  billing/db");
    assertThat(succeeded(fromBackup(backUp(), "list"))).contains("  billing/db\n");
  }

  @Provide
  Arbitrary<String> paths() {
    Arbitrary<String> segments =
        Arbitraries.of(
            "data",
            "metadata",
            "secret",
            "billing",
            "a",
            "..",
            "db#user",
            "c#",
            "k=v",
            " a  b ",
            "%2F",
            "?x=1&y",
            "*",
            "@file",
            "-v",
            "\"ü'\\");
    return Combinators.combine(
            Arbitraries.of("secret/", "billing/", "team/a/", "team/old/v1/"),
            segments.list().ofMinSize(1).ofMaxSize(3))
        .as((mount, name) -> mount + String.join("/", name));
  }

  @Property(tries = 12, shrinking = ShrinkingMode.OFF)
  void every_command_prints_and_accepts_the_same_path(@ForAll("paths") String path) {
    String content = UUID.randomUUID().toString();
    String field = path + "//key";
    String lastColumn = "  " + path;
    assertThat(run("", "undo", path).err()).contains(": " + path.strip().replace("  ", " "));
    assertThat(pawl("put", path, "a=1")).startsWith("stored: " + path + ", version 1");
    try (PawlClient client = node.http().pawlClient();
        Stream<PawlClient.Event> changes = client.watch(path)) {
      String secret = Json.write(Map.of("key", content));
      succeeded(
          run(
              Json.write(new ValueApi.Transaction(List.of(ValueApi.Change.put(path, secret)))),
              "apply"));
      assertThat(changes.findFirst().map(PawlClient.Event::name)).contains(path);
      assertThat(client.get(path).flatMap(value -> value.field("key"))).contains(content);
      assertThat(pawl("get", path)).isEqualTo(secret);
    }

    assertThat(pawl("get", field)).isEqualTo(content);
    succeeded(exec("--env=KEY=" + field, "--", "sh", "-c", "test $KEY = " + content));
    assertThat(pawl("list", path)).endsWith(lastColumn + "\n");
    assertThat(pawl("history", path).lines()).isNotEmpty().allMatch(it -> it.endsWith(lastColumn));
    assertThat(succeeded(audit(path))).contains("value.transaction" + lastColumn);
    String backup = backUp();
    assertThat(succeeded(fromBackup(backup, "list", path))).endsWith(lastColumn + "\n");
    assertThat(succeeded(fromBackup(backup, "get", field))).isEqualTo(content);

    try (PawlClient reader = clientOf("reader")) {
      assertThat(pawl("allow", "reader", "read", path))
          .startsWith("application app:reader may read " + path + "\n");
      assertThat(pawl("access", "list", "reader")).contains("  read " + path + ";");
      assertThat(pawl("access", "explain", "reader", path)).contains("Allowed to read");
      assertThat(reader.get(path).orElseThrow().text()).contains(content);
      pawl("disallow", "reader", path);
      assertThatThrownBy(() -> reader.get(path)).hasMessageStartingWith("NOT_PERMITTED");
    }
    assertThat(pawl("delete", path, "--history")).startsWith("deleted: " + path + ",");
    assertThat(pawl("list", path)).isEmpty();
  }

  @Example
  void a_path_without_a_mount_is_an_error_that_suggests_one() {
    Stream.of(
            "put --allow-empty",
            "get",
            "delete",
            "undo",
            "history",
            "list",
            "watch",
            "allow ci read",
            "disallow ci",
            "access explain ci")
        .map(command -> (command + " app/db").split(" ", -1))
        .map(command -> run("", command))
        .forEach(SecretPathProperties::assertSuggestsTheDefaultMount);
    assertSuggestsTheDefaultMount(exec("--env=A=app/db", "true"));
    assertSuggestsTheDefaultMount(fromBackup(backUp(), "list", "app/db"));
    assertThat(run("", "list", "team/a").err()).contains("Did you mean team/a/?");
    assertSuggestsTheDefaultMount(run("", "get", "/secret/app/db"));
    assertSuggestsTheDefaultMount(run("", "get", "/app/db"));
  }

  private static void assertSuggestsTheDefaultMount(Output output) {
    assertThat(output.code()).isEqualTo(11);
    assertThat(output.err()).contains("Did you mean secret/app/db?");
  }

  @Example
  void the_suggestion_names_only_mounts_that_the_caller_has_access_to() {
    pawl("allow", "app:dana", "read", "team/a/");

    try (PawlClient dana = clientOf("dana")) {
      assertThatThrownBy(() -> dana.get("db"))
          .hasMessageContainingAll("such as team/a/.", "Did you mean team/a/db?")
          .hasMessageNotContainingAny("billing", "team/old", "secret/");
      for (String path : List.of("team/old/v1/db", "team/old/v2/db", "billing/db", "sales/db")) {
        assertThatThrownBy(() -> dana.get(path))
            .hasMessageStartingWith("NOT_PERMITTED")
            .hasMessageContaining("such as team/a/.");
      }
    }
  }

  @Example
  void a_token_with_one_use_can_read_from_a_nested_mount() {
    succeeded(run("s3cret", "put", "team/a/once"));
    succeeded(run("path \"team/a/*\" { capabilities = [\"read\"] }", "policy", "put", "once"));
    String request = "{\"policies\": [\"once\"], \"num_uses\": 1}";
    String response = node.http().send("POST", "/v1/auth/token/create", request).body();

    try (PawlClient once =
        clientWith(response.replaceAll(".*\"(pawl_[\\w-]+)\".*", "$1").strip())) {
      assertThat(once.get("team/a/once").orElseThrow().text()).isEqualTo("s3cret");
    }
  }

  @Example
  void a_client_follows_a_path_to_the_mount_that_replaces_a_removed_one() {
    try (PawlClient client = node.http().pawlClient()) {
      pawl("mount", "add", "kv-v2", "--path", "moved");
      client.put("moved/eu/db", "old");
      pawl("allow", "app:frank", "read", "moved/");
      pawl("mount", "remove", "moved", "--yes");
      assertThat(pawl("access", "list", "frank")).contains("rule moved/data/*  read;");
      assertThatThrownBy(() -> client.get("moved/eu/db")).hasMessageStartingWith("MOUNT_UNKNOWN");
      assertThat(succeeded(fromBackup(backUp(), "list"))).doesNotContain("moved/");

      pawl("mount", "add", "kv", "--path", "moved/eu");
      client.put("moved/eu/db", "new");
      assertThat(node.http().get("/v1/moved/eu/db").body()).contains("\"new\"");
    }
  }

  @Example
  void a_transaction_cannot_span_mounts() {
    try (PawlClient client = node.http().pawlClient()) {
      for (String other : List.of("secret/a/x", "team/old/v1/x")) {
        List<ValueApi.Change> changes =
            List.of(ValueApi.Change.put("team/a/x", ""), ValueApi.Change.put(other, ""));
        assertThatThrownBy(() -> client.apply(changes)).hasMessageStartingWith("INPUT_MALFORMED");
      }
    }
  }

  @Example
  void access_explain_takes_the_path_of_a_policy_only_on_request() {
    pawl("allow", "app:erin", "read", "billing/app/");

    assertThat(pawl("access", "explain", "erin", "billing/app/"))
        .contains("billing/metadata/app/*");
    assertThat(pawl("access", "explain", "erin", "billing/data/app/a", "--policy-path"))
        .contains("Allowed");
    assertThat(run("", "access", "explain", "erin", "billing/data/app/a"))
        .matches(it -> it.out().contains("Denied") && it.err().contains("add --policy-path"));
  }

  private static PawlClient clientOf(String principal) {
    return clientWith(pawl("token", "create", principal).strip());
  }

  private static PawlClient clientWith(String token) {
    return PawlClient.connect(
        ClientSettings.of(node.http().url()).withTimeout(Deadline.TIMEOUT).withToken(token));
  }

  private static String[] connection() {
    return new String[] {"--addr=" + node.http().url(), Output.UNTIL_DEADLINE};
  }

  private static Output run(String input, String... command) {
    return Output.withInput(input, ObjectArrays.concat(command, connection(), String.class));
  }

  private static Output exec(String... arguments) {
    return Exec.run(ObjectArrays.concat(connection(), arguments, String.class));
  }

  @CanIgnoreReturnValue
  private static String pawl(String... command) {
    return succeeded(run("", command));
  }

  @CanIgnoreReturnValue
  private static String succeeded(Output output) {
    assertThat(output.code()).as(output.err()).isZero();
    return output.out();
  }

  private static Output audit(String path) {
    return Output.of("audit", home.resolve("audit.log").toString(), "--name", path);
  }

  private static String backUp() {
    String file = home.resolve(UUID.randomUUID() + ".backup").toString();
    pawl("backup", "create", file);
    return file;
  }

  private static Output fromBackup(String file, String verb, String... arguments) {
    String[] command = {"backup", verb, file, "--kek=" + node.kek};
    return Output.of(ObjectArrays.concat(command, arguments, String.class));
  }
}
