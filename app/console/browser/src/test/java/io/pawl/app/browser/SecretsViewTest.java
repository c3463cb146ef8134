// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.collect.ImmutableMap;
import io.pawl.app.api.ValueApi;
import io.pawl.app.client.PawlClient;
import io.pawl.app.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
  void browsing_and_searching_fetch_no_value_and_every_read_is_audited() throws IOException {
    post("teams/billing/data/prod/db", data("username", "billing", "password", "hunter2"));
    post("teams/billing/data/prod/queue/Orders-DB", data("url", "amqp://", "password", "x"));
    post("teams/billing/data/prod/stripe", data("id", "acct", "key", "sk"));
    String read = "value.get teams/billing/prod/db";

    signIn("secrets");
    browser.awaitText("legacy/ KV version 1", "teams/billing/ KV version 2 Owned by billing");
    browser.review("secrets-mounts");
    browser.click("teams/billing/");
    browser.click("prod/");
    browser.awaitText("queue/ db stripe");
    browser.review("secrets-directory");
    browser.type("Search paths below this directory", "nothing", Keys.ENTER);
    browser.awaitText("No matches");
    browser.review("secrets-no-matches");
    browser.type("Search paths below this directory", "db", Keys.ENTER);
    browser.awaitText("teams/billing/prod/queue/Orders-DB", "2 in total");
    browser.click("teams/billing/prod/db");
    browser.awaitText("Versions");
    browser.review("secret-concealed");
    assertThat(audited()).noneMatch(record -> record.startsWith("value.get teams/"));

    browser.click("Show fields");
    browser.awaitText("password •");
    assertThat(browser.texts("html").get(0)).doesNotContain("hunter2");
    browser.click("Reveal password");
    browser.awaitText("password hunter2", "username •");
    assertThat(audited()).containsOnlyOnce(read);
    browser.review("secret-revealed");
    browser.click("Copy password");
    browser.awaitText("Copied");
    assertThat(browser.clipboard()).isEqualTo("hunter2");

    browser.click("Hide password");
    browser.awaitNoText("hunter2");
    browser.click("Copy");
    browser.await("the secret is copied", () -> browser.clipboard().contains("username"));
    assertThat(audited()).filteredOn(read::equals).hasSize(2);
    assertThat(browser.texts("html").get(0)).doesNotContain("hunter2");
  }

  @Test
  void a_new_secret_never_replaces_an_existing_one() throws IOException {
    operator.put("secret/new/taken", "first").orThrow();

    signIn("secrets?path=secret/new/");
    browser.click("New secret");
    browser.type("Path", "secret/new/taken");
    browser.type("Field name", "username");
    browser.type("Field value", "app");
    browser.click("Add field");
    browser.type("Field name", "password");
    browser.type("Field value", "two", Keys.chord(Keys.SHIFT, Keys.ENTER), "lines");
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
    operator.put("secret/conflict", "host=a\nport=1").orThrow();
    signIn("secrets?path=secret/conflict");
    browser.click("Edit");
    browser.type("Value", "host=mine\nport=1");
    operator.put("secret/conflict", "host=theirs\nport=1").orThrow();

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
    operator.put("secret/deleted", "kept").orThrow();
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

  @Test
  void a_deleted_secret_is_marked_until_it_is_deleted_permanently() throws IOException {
    List.of("old/api", "old/db", "old/db")
        .forEach(name -> post("secret/data/" + name, data("a", "1", "b", "2")));
    api().send("DELETE", "/v1/values/old/db", "");
    signIn("secrets?path=secret/old/");
    browser.awaitText("api db deleted");
    browser.review("secrets-marked");

    browser.go("/secrets?path=secret/old/db");
    browser.click("Destroy: version 1");
    browser.click("Destroy");
    browser.awaitText("2 deleted", "1 destroyed");

    browser.click("Delete permanently");
    browser.type("Type db to confirm", "api", Keys.ENTER);
    browser.awaitText("That is not the name");
    browser.type("Type db to confirm", "db", Keys.ENTER);
    browser.awaitText("No such secret");
    assertThat(api().get("/v1/secret/metadata/old/db").statusCode()).isEqualTo(404);
  }

  @Test
  void a_listing_reveals_no_deletion_to_a_caller_who_may_only_list() {
    for (String name : List.of("gone/hidden", "gone/readable")) {
      post("secret/data/" + name, data("a", "1", "b", "2"));
      api().send("DELETE", "/v1/values/" + name, "");
    }
    String policy =
        """
        path "secret/metadata/gone/" { capabilities = ["list"] }
        path "secret/data/gone/readable" { capabilities = ["read"] }
        """;
    post("sys/policies/acl/lister", Map.of("policy", policy));

    signIn(api(), "secrets?path=secret/gone/", createToken(Map.of("policies", "lister")));

    browser.awaitText("hidden readable deleted");
  }

  @Test
  void invalid_json_is_not_saved_and_a_draft_is_not_discarded_without_asking() throws IOException {
    post("secret/data/nested", Map.of("data", Map.of("pool", Map.of("min", 1))));
    signIn("secrets?path=secret/nested");
    browser.click("Edit");
    assertThat(browser.valueOf("Value in JSON")).hasLineCount(5);
    String draft = "{\"a\": 1\n\"b\": 2}";
    browser.type("Value in JSON", draft);

    browser.click("Save");
    browser.awaitText("not valid JSON at line 2");
    browser.press(Keys.ESCAPE, Keys.ESCAPE, Keys.ESCAPE);
    browser.awaitText("Discard your changes?");
    browser.review("secret-discard");
    browser.click("Cancel");
    browser.go("/secrets");
    assertThat(browser.valueOf("Value in JSON")).isEqualTo(draft);

    browser.press(Keys.ESCAPE);
    browser.click("Discard");
    browser.awaitNoText("Value in JSON");
    assertThat(Json.read(stored("nested"))).isEqualTo(Map.of("pool", Map.of("min", 1L)));
  }

  @Test
  void editing_a_field_keeps_the_others_even_if_they_change_meanwhile() {
    String json = "{\"pool\":%s,\"id\":12345678901234567890,\"ratio\":%s,\"__proto__\":\"a\\r\"}";
    api().send("PUT", "/v1/values/field", json.formatted("[1]", "1.0"));
    signIn("secrets?path=secret/field");
    browser.click("Show fields");
    browser.click("Edit pool");
    browser.type("Field value", "[1 2]");
    browser.click("Save");
    browser.awaitText("The field pool is not valid JSON");

    browser.type("Field value", "[1, 2]");
    api().send("PUT", "/v1/values/field", json.formatted("[1]", "2.0"));
    browser.click("Save");
    browser.click("Review the changes");
    browser.click("Save anyway");

    browser.awaitText("Saved version 3");
    assertThat(stored("field")).isEqualTo(json.formatted("[1,2]", "2.0"));
  }

  @Test
  void fields_are_imported_from_dotenv_and_json(@TempDir Path directory) throws IOException {
    String dotenv =
        """
        # A comment
        export PLAIN = a=b#c # and another\r
        EMPTY=
        DOUBLE="a\\n\\"b\\" # $c"
        SINGLE='a\\n
        b'
        """;
    post("secret/data/imported", Map.of("data", Map.of("kept", true)));
    signIn("secrets?path=secret/imported");
    browser.click("Show fields");
    browser.click("Add fields");

    browser.click("Import .env or JSON");
    browser.type("Paste .env or JSON", "A=1\nB=\"open");
    browser.click("Import");
    browser.awaitText("Line 2 is not");
    browser.type("Paste .env or JSON", "{\"ports\": [80]}");
    browser.click("Import");
    browser.click("Import .env or JSON");
    browser.upload("Or choose a file", Files.writeString(directory.resolve(".env"), dotenv));
    browser.review("secret-import");
    browser.click("Import");
    browser.click("Add file");
    browser.upload("File", Files.writeString(directory.resolve("ca.pem"), "a\r\n"));
    browser.click("Add");
    browser.click("Save");

    browser.awaitText("Saved version 2");
    String expected =
        """
        {"kept": true, "ports": [80], "PLAIN": "a=b#c", "EMPTY": "", "DOUBLE": "a\\n\\"b\\" # $c",
         "SINGLE": "a\\\\n\\nb", "ca.pem": "a\\r\\n"}
        """;
    assertThat(Json.read(stored("imported"))).isEqualTo(Json.read(expected));
  }

  @Test
  void a_file_is_uploaded_and_downloaded_byte_for_byte(@TempDir Path directory) throws IOException {
    Path file = Files.write(directory.resolve("upload"), Bytes.ofHex("00ff800d0a").toArray());
    api().send("PUT", "/v1/values/tls/store.p12", "old");
    signIn("secrets?path=secret/tls/store.p12");

    browser.click("Upload");
    browser.upload("File", file);
    browser.click("Save");
    browser.awaitText("2 current");
    browser.download("Download", directory.resolve("store.p12"));

    assertThat(directory.resolve("store.p12")).hasSameBinaryContentAs(file);
  }

  @Test
  void editing_metadata_keeps_the_settings_that_were_not_touched() {
    post("secret/metadata/described", Map.of("delete_version_after", "90m", "cas_required", true));
    signIn("secrets?path=secret/described");

    browser.click("Edit metadata");
    browser.type("Custom metadata", "{\"owner\": \"web\"}");
    browser.click("Save");

    browser.awaitText("has no value", "owner: web", "1h30m0s", "conditional writes Yes");
  }

  @Test
  void a_transit_key_is_created_rotated_and_deleted() throws IOException {
    signIn("secrets?path=transit/");
    browser.click("New key");
    browser.type("Name", "orders");
    browser.type("Rotation period", "30d", Keys.ENTER);
    browser.click("Rotate: orders");
    browser.click("Rotate");
    browser.awaitText("orders 2 30 days", "Edit");
    browser.review("transit-keys");
    assertThat(browser.text()).doesNotContain("Delete");

    browser.click("Edit: orders");
    browser.toggle("Allow deletion");
    browser.click("Save");
    browser.click("Delete: orders");
    browser.type("Type orders to confirm", "orders", Keys.ENTER);
    browser.awaitText("No keys yet");
  }

  @Test
  void a_mount_is_described_and_deleted() {
    post("sys/mounts/teams/old", Map.of("type", "kv"));
    signIn("secrets");

    browser.click("Edit: teams/old");
    browser.type("Description", "Unused", Keys.ENTER);
    browser.awaitText("KV version 1 Unused");
    browser.click("Delete: teams/old");
    browser.type("Type teams/old to confirm", "teams/old", Keys.ENTER);

    browser.awaitText("Deleted the mount");
    assertThat(api().get("/v1/sys/mounts").body()).doesNotContain("teams/old");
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
    operator.apply(List.of(ValueApi.Change.put("secret/fragile", content, type))).orThrow();
    signIn("secrets?path=secret/fragile");

    browser.click("Edit");
    browser.click("Save");
    browser.awaitText("Saved version");

    assertThat(operator.get("secret/fragile").orElseThrow())
        .returns(content, PawlClient.Value::bytes)
        .returns(type, PawlClient.Value::mediaType);
  }

  @Test
  void a_version_1_mount_can_be_browsed_and_edited() {
    post("legacy/app/db", Map.of("password", "old"));
    signIn("secrets?path=legacy/");

    browser.click("app/");
    browser.click("db");
    browser.click("Show fields");
    browser.click("Edit password");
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
                ValueApi.Change.put("secret/markup/../" + name, MARKUP),
                ValueApi.Change.put("secret/" + name, "decoy")))
        .orThrow();
    signIn("secrets?path=secret/markup/");

    browser.click("../");
    browser.click(name);
    browser.click("Show fields");
    browser.click("Reveal value");
    browser.awaitText("Hide");

    assertThat(browser.texts("h1, pre")).containsExactly(name, MARKUP);
    assertThat(browser.texts("main img, main b")).isEmpty();
    browser.review("secret-markup");
  }

  @Test
  void a_dot_segment_in_a_name_does_not_send_a_request_to_another_path() {
    operator
        .apply(
            List.of(
                ValueApi.Change.put("secret/..", "x"), ValueApi.Change.put("secret/./hidden", "x")))
        .orThrow();
    signIn("secrets?path=secret/");

    browser.click("./");
    browser.awaitText("cannot open this name");
    browser.go("/secrets?path=secret/..");
    browser.awaitText("cannot open this name");
    assertThat(browser.drainRequests()).noneMatch(url -> url.contains("/v1/?"));

    browser.go("/secrets?path=secret/./&search=hid");
    browser.click("secret/./hidden");
    browser.awaitText("Show fields");
  }

  @Test
  void a_path_that_leads_nowhere_says_why() throws IOException {
    signIn("secrets?path=secret/void");
    browser.awaitText("No such secret");
    browser.review("secret-missing");
    browser.click("Open as a directory");
    browser.awaitText("No secrets here yet");
    browser.click("New secret");
    browser.type("Field name", "a");
    browser.type("Path", "transit/a", Keys.ENTER);
    browser.awaitText("Not a KV mount");
    browser.click("Cancel");
    browser.go("/secrets?path=app/db");
    browser.awaitText("starts with its mount", "secret/app/db or teams/billing/app/db");
  }

  private static Map<String, ?> data(
      String name, String value, String otherName, String otherValue) {
    return Map.of("data", ImmutableMap.of(name, value, otherName, otherValue));
  }

  private static String stored(String name) {
    return api().get("/v1/values/" + name).body();
  }
}
