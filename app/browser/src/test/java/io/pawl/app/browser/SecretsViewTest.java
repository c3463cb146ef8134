// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.collect.ImmutableMap;
import io.pawl.app.api.ValueApi;
import io.pawl.app.api.json.Json;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

final class SecretsViewTest extends ConsoleTest {
  @BeforeAll
  static void addMounts() {
    post("sys/mounts/teams/billing", Map.of("type", "kv-v2", "description", "Owned by billing"));
    post("sys/mounts/legacy", Map.of("type", "kv"));
    post("sys/mounts/transit", Map.of("type", "transit"));
  }

  @Test
  void browsing_and_searching_fetch_no_value_and_every_reveal_is_audited() throws IOException {
    post("teams/billing/data/prod/db", data("username", "billing", "password", "hunter2"));
    post("teams/billing/data/prod/queue/Orders-DB", data("url", "amqp://", "password", "x"));
    post("teams/billing/data/prod/stripe", data("id", "acct", "key", "sk"));
    String read = "value.get teams/billing/prod/db";

    signIn("secrets");
    browser.awaitText("legacy/ KV version 1", "teams/billing/ KV version 2 Owned by billing");
    assertThat(browser.text()).doesNotContain("transit");
    browser.review("secrets-mounts");
    browser.click("teams/billing/");
    browser.click("prod/");
    browser.awaitText("queue/ db stripe");
    browser.review("secrets-directory");
    browser.type("Search paths below this directory", "nothing", Keys.ENTER);
    browser.awaitText("No matches");
    browser.review("secrets-no-matches");
    browser.type("Search paths below this directory", "db", Keys.ENTER);
    browser.awaitText("queue/Orders-DB", "2 in total");
    browser.click("db");
    browser.awaitText("Versions");
    browser.review("secret-concealed");
    assertThat(audited()).noneMatch(record -> record.startsWith("value.get teams/"));

    browser.click("Reveal");
    browser.awaitText("password hunter2");
    assertThat(audited()).containsOnlyOnce(read);
    browser.review("secret-revealed");
    browser.click("Copy password");
    browser.awaitText("Copied");
    assertThat(browser.clipboard()).isEqualTo("hunter2");

    browser.click("Hide");
    browser.awaitNoText("hunter2");
    browser.click("Copy");
    browser.await("the secret is copied", () -> browser.clipboard().contains("username"));
    assertThat(audited()).filteredOn(read::equals).hasSize(2);
    assertThat(browser.texts("html").get(0)).doesNotContain("hunter2");
  }

  @Test
  void a_new_secret_never_replaces_an_existing_one() throws IOException {
    operator.put("new/taken", "first").orThrow();

    signIn("secrets?path=secret/new/");
    browser.click("New secret");
    browser.type("Path", "secret/new/taken");
    browser.type("Field name", "username");
    browser.type("Field value", "app");
    browser.click("Add field");
    browser.type("Field name", "password");
    browser.type("Field value", "two\nlines");
    browser.click("Create");
    browser.awaitText("secret/new/taken already exists");
    browser.review("secret-create");
    assertThat(stored("new/taken")).isEqualTo("first");

    browser.type("Path", "secret/new/free", Keys.ENTER);
    browser.awaitText("Created secret/new/free", "Versions");
    assertThat(Json.read(stored("new/free")))
        .isEqualTo(Map.of("username", "app", "password", "two\nlines"));
  }

  @Test
  void an_edit_overwrites_a_concurrent_change_only_after_showing_it() throws IOException {
    operator.put("conflict", "host=a\nport=1").orThrow();
    signIn("secrets?path=secret/conflict");
    browser.click("Edit");
    browser.type("Value", "host=mine\nport=1");
    operator.put("conflict", "host=theirs\nport=1").orThrow();

    browser.click("Save");
    browser.awaitText("This secret changed while you were editing");
    assertThat(stored("conflict")).startsWith("host=theirs");
    assertThat(browser.valueOf("Value")).isEqualTo("host=mine\nport=1");

    browser.click("Review the changes");
    browser.awaitText("The current version is 2");
    assertThat(browser.texts("del, ins")).containsExactly("host=theirs", "host=mine");
    browser.review("secret-conflict");
    browser.click("Save anyway");
    browser.awaitText("Saved version 3");
    assertThat(stored("conflict")).isEqualTo("host=mine\nport=1");
  }

  @Test
  void any_retained_version_can_be_compared_and_rolled_back_to() throws IOException {
    for (String password : List.of("one", "two", "three")) {
      post("secret/data/history", data("username", "app", "password", password));
    }
    signIn("secrets?path=secret/history");

    browser.click("Compare: version 2");
    browser.awaitText("password: two password: three");
    browser.choose("From", "Version 1");
    browser.awaitText("password: one password: three");
    assertThat(browser.texts(".diff span")).containsExactly("username: app");
    browser.review("secret-compare");
    browser.click("Close");

    browser.click("Roll back: version 1");
    post("secret/data/history", data("username", "app", "password", "four"));
    browser.click("Roll back");
    browser.awaitText("the secret has changed", "4 current");
    assertThat(stored("history")).contains("four");
    browser.review("secret-versions");

    browser.click("Roll back: version 1");
    browser.click("Roll back");
    browser.awaitText("5 current");
    assertThat(stored("history")).contains("one");
  }

  @Test
  void a_deleted_secret_can_be_restored() throws IOException {
    operator.put("deleted", "kept").orThrow();
    signIn("secrets?path=secret/deleted");

    browser.click("Delete");
    browser.click("Delete");
    browser.awaitText("This secret is deleted");
    assertThat(api().get("/v1/values/deleted").statusCode()).isEqualTo(404);
    browser.review("secret-deleted");

    browser.click("Restore");
    browser.awaitText("2 current");
    assertThat(stored("deleted")).isEqualTo("kept");
  }

  static Stream<Arguments> fragileValues() {
    return Stream.of(
        arguments("application/octet-stream", Bytes.ofHex("00ff80c3280d0a")),
        arguments("text/plain", Bytes.utf8("dos\r\nmac\runix\n")),
        arguments("text/csv; charset=utf-8", Bytes.utf8("\uFEFF\n ü \n")),
        arguments("application/json", Bytes.utf8("{ \"id\": 12345678901234567890, \"a\": 1.0 }")),
        arguments("application/json", Bytes.utf8("{\"pem\":\"a\\r\\nb\"}")),
        arguments("application/json", Bytes.utf8("{\"__proto__\":\"a\"}")));
  }

  @ParameterizedTest
  @MethodSource("fragileValues")
  void an_edit_keeps_the_bytes_and_the_media_type(String type, Bytes content) {
    operator.apply(List.of(ValueApi.Change.put("fragile", content, type))).orThrow();
    signIn("secrets?path=secret/fragile");

    browser.click("Edit");
    browser.click("Save");
    browser.awaitText("Saved version");

    assertThat(operator.get("fragile").orElseThrow())
        .returns(content, PawlClient.Value::bytes)
        .returns(type, PawlClient.Value::mediaType);
  }

  @Test
  void a_version_1_mount_can_be_browsed_and_edited() {
    post("legacy/app/db", Map.of("password", "old"));
    signIn("secrets?path=legacy/");

    browser.click("app/");
    browser.click("db");
    browser.click("Edit");
    browser.type("Field value", "new");
    browser.click("Save");
    browser.awaitText("Saved");

    assertThat(api().get("/v1/legacy/app/db").body()).contains("\"new\"");
  }

  @Test
  void markup_and_url_syntax_in_names_and_values_are_only_text() throws IOException {
    String name = "?a=1&b #%2F+" + MARKUP + "x".repeat(120);
    operator
        .apply(
            List.of(
                ValueApi.Change.put("markup/../" + name, MARKUP),
                ValueApi.Change.put(name, "decoy")))
        .orThrow();
    signIn("secrets?path=secret/markup/");

    browser.click("../");
    browser.click(name);
    browser.click("Reveal");
    browser.awaitText("Hide");

    assertThat(browser.texts("h1, pre")).containsExactly(name, MARKUP);
    assertThat(browser.texts("main img, main b")).isEmpty();
    browser.review("secret-markup");
  }

  @Test
  void a_dot_segment_in_a_name_does_not_send_a_request_to_another_path() {
    operator
        .apply(List.of(ValueApi.Change.put("..", "x"), ValueApi.Change.put("./hidden", "x")))
        .orThrow();
    signIn("secrets?path=secret/");

    browser.click("./");
    browser.awaitText("cannot open this name");
    browser.go("/secrets?path=secret/..");
    browser.awaitText("cannot open this name");
    assertThat(browser.drainRequests()).noneMatch(url -> url.contains("/v1/?"));

    browser.go("/secrets?path=secret/./&search=hid");
    browser.click("hidden");
    browser.awaitText("Reveal");
  }

  @Test
  void a_path_that_leads_nowhere_says_why() throws IOException {
    signIn("secrets?path=secret/void");
    browser.awaitText("No such secret");
    browser.review("secret-missing");
    browser.click("Open as a directory");
    browser.awaitText("No secrets here yet");
    browser.go("/secrets?path=transit/");
    browser.awaitText("Not a KV mount");
    browser.go("/secrets?path=app/db");
    browser.awaitText("starts with its mount");
  }

  private static Map<String, ?> data(
      String name, String value, String otherName, String otherValue) {
    return Map.of("data", ImmutableMap.of(name, value, otherName, otherValue));
  }

  private static String stored(String name) {
    return api().get("/v1/values/" + name).body();
  }
}
