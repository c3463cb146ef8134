// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

@Tag("long")
final class EditorTest extends ConsoleTest {
  @Test
  void several_changes_are_shown_and_saved_as_one_version() throws IOException {
    edit(
        "shop/checkout",
        """
        {"DB_HOST": "db.internal", "DB_USER": "shop", "DB_PASSWORD": "old", "POOL_SIZE": 20,
         "SMTP_PASSWORD": "mail", "LEGACY_API_KEY": "unused"}
        """);
    browser.click("Reveal DB_HOST");
    browser.type("Value of DB_PASSWORD", "correct horse battery");
    browser.type("Value of DB_USER", "mistake");
    browser.click("Undo DB_USER");
    browser.click("Options for LEGACY_API_KEY");
    browser.click("Remove");
    browser.click("Add field");
    browser.press("WEBHOOK_SECRET", Keys.TAB, "signing key");
    browser.awaitText("1 changed, 1 removed, 1 added");
    browser.review("secret-editor");

    save(2);

    assertStored(
        "shop/checkout",
        """
        {"DB_HOST": "db.internal", "DB_USER": "shop", "DB_PASSWORD": "correct horse battery",
         "POOL_SIZE": 20, "SMTP_PASSWORD": "mail", "WEBHOOK_SECRET": "signing key"}
        """);
  }

  @Test
  void long_field_names_are_shown_in_full_and_take_no_line_break() throws IOException {
    String prefix = "SPRING_DATASOURCE_REPORTING_REPLICA_EU_WEST_";
    edit("long", "{\"%sUSERNAME\":1,\"%sPASSWORD\":2}".formatted(prefix, prefix));
    browser.type("Field name", prefix, Keys.chord(Keys.SHIFT, Keys.ENTER), "TOKEN");
    browser.review("secret-long-names");

    String isShownInFullOnPhone =
        """
        document.querySelector(".editor").style.width = "340px";
        return [...document.querySelectorAll("[aria-label='Field name']")]
            .map(it => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight);
        """;
    assertThat(browser.run(isShownInFullOnPhone)).isEqualTo(List.of(true, true));
    save(2);
    assertStored("long", "{\"%sUSERNAME\":1,\"%sTOKEN\":2}".formatted(prefix, prefix));
  }

  @Test
  void untouched_fields_survive_an_edit_even_if_they_are_revealed() {
    String json =
        """
        {"edited":"%s","id":12345678901234567890,"ratio":1.0,"on":true,"none":null,"digits":"1",\
        "pool":{"sizes":[1e400,-0]},"dos":"a\\r\\nb\\rc\\n","__proto__":"ü\\u0000","a\\nb":" ","":""}""";
    edit("fragile", json.formatted("old"));

    List.of("id", "pool", "dos").forEach(name -> browser.click("Reveal " + name));
    browser.type("Value of edited", "new");
    save(2);

    assertThat(stored("fragile")).isEqualTo(json.formatted("new"));
  }

  @Test
  void editing_text_keeps_its_line_breaks_and_its_media_type() {
    String type = "text/csv; charset=utf-8";
    String content = "\uFEFFa\r\nb\r\n";
    edit("csv", content, type);

    browser.click("Reveal value");
    browser.toggle("Value of value");
    browser.press(Keys.DOWN, Keys.DOWN, "c");
    save(2);

    assertThat(operator.get("secret/csv").orElseThrow())
        .returns(Bytes.utf8(content + "c"), PawlClient.Value::bytes)
        .returns(type, PawlClient.Value::mediaType);
  }

  @Test
  void a_concurrent_change_is_merged_and_overwritten_only_after_a_warning() throws IOException {
    edit("conflict", "{\"host\":\"a\",\"user\":\"a\",\"port\":1,\"gone\":1}");
    browser.type("Value of host", "mine");
    browser.type("Value of user", "mine");
    String theirs = "{\"host\":\"theirs\",\"user\":\"theirs\",\"port\":2,\"tls\":true}";
    api().send("PUT", "/v1/values/conflict", theirs);

    browser.click("Save");
    browser.awaitText("2 changed host, user, port, gone, tls.", "its change to host, user.");
    assertStored("conflict", theirs);
    browser.awaitText("2 current");
    browser.click("Copy the secret");
    browser.awaitText("Copied");
    assertThat(browser.clipboard()).isEqualTo(theirs);
    browser.click("Reveal host");
    browser.awaitText("Replaces theirs");
    browser.click("Options for port");
    browser.review("secret-conflict");
    browser.click("Undo user");
    save(3);

    assertStored("conflict", "{\"host\":\"mine\",\"user\":\"theirs\",\"port\":2,\"tls\":true}");
  }

  @Test
  void saving_again_after_a_lost_response_finds_the_change() {
    edit("lost", "{\"a\":1}");
    browser.run(
        """
        const send = fetch;
        window.fetch = async (target, options) => {
          const response = await send(target, options);
          return options.method === "PUT" && response.ok ? Promise.reject() : response;
        };
        """);
    browser.type("Value of a", "2", Keys.ENTER);
    browser.awaitText("may still have been applied");

    browser.click("Save");

    browser.awaitText("Version 2 already has your changes.", "2 current");
  }

  @Test
  void a_page_that_was_left_open_edits_the_current_value_on_kv_version_1() {
    post("sys/mounts/flat", Map.of("type", "kv-v1"));
    post("flat/db", Map.of("a", "1"));
    signIn("secrets?path=flat/db");
    browser.awaitText("Show fields");
    post("flat/db", Map.of("b", "2"));

    browser.click("Show fields");
    browser.type("Value of b", "mine");
    post("flat/db", Map.of("b", "2", MARKUP, "3"));
    browser.click("Save");
    browser.awaitText("changed " + MARKUP);
    browser.click("Save");

    browser.awaitText("Saved version");
    assertStored("db?mount=flat/", Json.write(Map.of("b", "mine", MARKUP, "3")));
  }

  @Test
  void a_draft_that_ends_with_its_session_is_reported() {
    api().send("PUT", "/v1/values/expired", "{\"a\":1}");
    String token = operator.access().createToken("bob", true, Optional.empty()).token();
    signIn(api(), "secrets?path=secret/expired", token);
    browser.click("Show fields");
    browser.type("Value of a", "2");
    post("auth/token/revoke", Map.of("token", token));

    browser.click("Save");

    browser.awaitText("Your unsaved changes were discarded");
  }

  @Test
  void a_file_is_not_altered_silently(@TempDir Path directory) throws IOException {
    edit("exact", "{\"file\":\"\"}");
    load("file", Files.writeString(directory.resolve("latin"), "ü", ISO_8859_1));
    browser.awaitText("stored in Base64");
    browser.click("Import .env or JSON");
    browser.type("Paste .env or JSON", "A=1\nA=2");
    browser.click("Import");
    browser.awaitText("Line 2 repeats a name");
    String dotenv = "#\u2028HIDDEN=1\n__proto__=a\u2028B=b\u00a0\n";
    browser.upload("Or choose a file", Files.writeString(directory.resolve(".env"), dotenv));
    browser.click("Import");
    browser.awaitText("Clear the pasted text");
    browser.type("Paste .env or JSON", Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
    browser.click("Import");
    browser.awaitText("1 changed, 1 added");
    save(2);

    assertStored("exact", "{\"file\":\"/A==\",\"__proto__\":\"a\u2028B=b\u00a0\"}");
  }

  @Test
  void a_draft_outlives_the_replacement_and_the_deletion_of_its_secret() {
    edit("replaced", "{\"a\":1,\"b\":2}");
    browser.type("Value of a", "3");

    api().send("PUT", "/v1/values/replaced", "text");
    browser.click("Save");
    browser.awaitText("Saving replaces all of it");
    api().send("DELETE", "/v1/values/replaced", "");
    browser.click("Save");
    browser.awaitText("It was deleted");
    save(3);

    assertStored("replaced", "{\"a\":3,\"b\":2}");
  }

  @Test
  void invalid_input_is_not_saved_and_a_draft_is_not_discarded_without_asking() {
    String json = "{\"pool\":[1],\"other\":1}";
    edit("draft", json);
    browser.type("Value of pool", "[1 2]", Keys.ENTER);
    browser.awaitText("The field pool is not valid JSON");
    browser.type("Value of pool", "[1, 2]");

    browser.click("Cluster");
    browser.click("Cancel");
    browser.click("Sign out");
    browser.click("Cancel");
    assertThat(browser.valueOf("Value of pool")).isEqualTo("[1, 2]");
    assertThat(browser.run("return location.hash")).isEqualTo("#/secrets?path=secret/draft");
    browser.type("Field name", "pool", Keys.ENTER);
    browser.awaitText("Renamed from other", "already a field named pool");

    browser.click("Cluster");
    browser.click("Discard");
    browser.awaitText("Members up");
    assertStored("draft", json);
  }

  @Test
  void an_import_merges_by_name(@TempDir Path directory) throws IOException {
    String dotenv =
        """
        # A comment
        export PLAIN = a=b#c # and another\r
        EMPTY=
        DOUBLE="a\\n\\"b\\" # $c"
        SINGLE='ü\\n
        b'
        """;
    edit("imported", "{\"kept\":true,\"PLAIN\":\"old\",\"EMPTY\":\"\"}");

    browser.click("Import .env or JSON");
    browser.type("Paste .env or JSON", "A=1\nB=\"open");
    browser.click("Import");
    browser.awaitText("Line 2 is not");
    browser.press(Keys.ESCAPE, Keys.ESCAPE, Keys.ESCAPE);
    browser.awaitText("Discard your changes?");
    browser.click("Cancel");
    browser.type("Paste .env or JSON", "{\"ports\": [80]}");
    browser.click("Import");
    browser.click("Import .env or JSON");
    Path latin = Files.writeString(directory.resolve("latin.env"), dotenv, ISO_8859_1);
    browser.upload("Or choose a file", latin);
    browser.click("Import");
    browser.awaitText("not valid UTF-8");
    browser.review("secret-import");
    browser.upload("Or choose a file", Files.writeString(directory.resolve(".env"), dotenv));
    browser.click("Import");
    browser.awaitText("1 changed, 3 added");
    save(2);

    assertStored(
        "imported",
        """
        {"kept": true, "ports": [80], "PLAIN": "a=b#c", "EMPTY": "", "DOUBLE": "a\\n\\"b\\" # $c",
         "SINGLE": "ü\\\\n\\nb"}
        """);
  }

  @Test
  void an_ssh_key_is_loaded_copied_pasted_and_downloaded_byte_for_byte(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path key = directory.resolve("id");
    Process keygen =
        new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString())
            .start();
    assertThat(keygen.waitFor()).isZero();
    edit("deploy", "{\"loaded\":\"old\",\"pasted\":\"old\"}");

    load("loaded", key);
    browser.click("Copy loaded");
    browser.awaitText("Copied");
    browser.type("Value of pasted", Keys.chord(Keys.SHIFT, Keys.INSERT));
    browser.awaitText("2 changed");
    save(2);
    browser.click("Show fields");
    browser.click("Options for pasted");
    browser.download("Download", directory.resolve("pasted"));

    String text = Files.readString(key);
    assertThat(Json.read(stored("deploy"))).isEqualTo(Map.of("loaded", text, "pasted", text));
    assertThat(directory.resolve("pasted")).hasSameBinaryContentAs(key);
  }

  @Test
  void a_binary_file_replaces_a_single_value(@TempDir Path directory) throws IOException {
    Path file = Files.write(directory.resolve("upload"), Bytes.ofHex("00ff800d0a").toArray());
    edit("tls/store.p12", "old", "text/plain");

    load("value", file);
    save(2);
    browser.download("Download the secret", directory.resolve("store.p12"));

    assertThat(directory.resolve("store.p12")).hasSameBinaryContentAs(file);
  }

  @Test
  void a_new_secret_never_replaces_an_existing_one() throws IOException {
    operator.put("secret/new/taken", "first").orThrow();

    signIn("secrets?path=secret/new/");
    browser.click("New secret");
    browser.type("Path", "secret/new/taken");
    browser.type("Field name", "username");
    browser.type("Value of username", "app");
    browser.click("Add field");
    browser.type("Field name", "password");
    browser.type("Value of password", "two", Keys.chord(Keys.SHIFT, Keys.ENTER), "lines");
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
  void a_writer_who_may_not_read_replaces_the_whole_secret() {
    String policy =
        """
        path "secret/data/blind" { capabilities = ["update"] }
        path "secret/metadata/blind" { capabilities = ["read"] }
        """;
    post("sys/policies/acl/writer", Map.of("policy", policy));
    api().send("PUT", "/v1/values/blind", "old");
    signIn(api(), "secrets?path=secret/blind", createToken(Map.of("policies", "writer")));

    browser.click("Replace");
    browser.type("Field name", "a", Keys.TAB, "b", Keys.ENTER);

    browser.awaitText("Replaced secret/blind");
    assertStored("blind", "{\"a\":\"b\"}");
  }

  private static void edit(String name, String json) {
    edit(name, json, "application/json");
  }

  private static void edit(String name, String content, String type) {
    operator
        .apply(List.of(ValueApi.Change.put("secret/" + name, Bytes.utf8(content), type)))
        .orThrow();
    signIn("secrets?path=secret/" + name);
    browser.click("Show fields");
  }

  private static void load(String field, Path file) {
    browser.click("Options for " + field);
    browser.click("Load a file");
    browser.upload("File", file);
    browser.click("Load");
  }

  private static void save(int version) {
    browser.click("Save");
    browser.awaitText("Saved version " + version, version + " current");
  }

  private static void assertStored(String name, String json) {
    assertThat(Json.read(stored(name))).isEqualTo(Json.read(json));
  }
}
