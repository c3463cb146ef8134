// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.pawl.secrets.api.ValueApi;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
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
    assertThat(browser.valueOf("Value of password")).isEmpty();
    assertThat(browser.texts("html").get(0)).doesNotContain("hunter2");
    browser.click("Reveal password");
    assertThat(browser.valueOf("Value of password")).isEqualTo("hunter2");
    assertThat(browser.valueOf("Value of username")).isEmpty();
    assertThat(audited()).containsOnlyOnce(read);
    browser.review("secret-revealed");
    browser.click("Copy password");
    browser.awaitText("Copied");
    assertThat(browser.clipboard()).isEqualTo("hunter2");

    browser.click("Reveal password");
    assertThat(browser.valueOf("Value of password")).isEmpty();
    browser.click("Copy the secret");
    browser.await("the secret is copied", () -> browser.clipboard().contains("username"));
    assertThat(audited()).filteredOn(read::equals).hasSize(2);
    assertThat(browser.texts("html").get(0)).doesNotContain("hunter2");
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

  @Test
  void a_version_1_mount_can_be_browsed_and_edited() {
    post("legacy/app/db", Map.of("password", "old"));
    signIn("secrets?path=legacy/");

    browser.click("app/");
    browser.click("db");
    browser.click("Show fields");
    browser.type("Value of password", "new");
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

    assertThat(browser.texts("h1")).containsExactly(name);
    assertThat(browser.valueOf("Value of value")).isEqualTo(MARKUP);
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
}
