// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What the console tells a developer whose policy covers one directory. */
final class DeveloperTest extends ConsoleTest {
  private static final String POLICY =
      """
      path "secret/data/team/*" { capabilities = ["create", "read", "update", "delete"] }
      path "secret/metadata/team/*" { capabilities = ["read", "list"] }
      """;

  private static void signInWith(String policy, String path) {
    post("sys/policies/acl/team", Map.of("policy", policy));
    signIn(api(), "secrets?path=" + path, createToken(Map.of("policies", "team")));
  }

  @Test
  void a_deletion_promises_no_undo_that_the_policy_forbids() {
    post("secret/data/team/final", Map.of("data", Map.of("a", "b")));
    signInWith(POLICY, "secret/team/final");

    browser.click("Delete");

    browser.awaitText("Applications can no longer read it");
    assertThat(browser.text())
        .contains("do not let you restore it")
        .doesNotContain("you can restore");
  }

  @Test
  void a_deletion_promises_an_undo_that_the_policy_grants() {
    post("secret/data/team/undone", Map.of("data", Map.of("a", "b")));
    signInWith(
        POLICY + "path \"secret/undelete/team/*\" { capabilities = [\"update\"] }",
        "secret/team/undone");

    browser.click("Delete");
    browser.awaitText("so you can restore it");
    browser.click("Delete");
    browser.click("Restore");

    browser.awaitText("2 current");
  }

  @Test
  void a_directory_opens_without_its_final_slash() {
    post("secret/data/team/listed", Map.of("data", Map.of("a", "b")));

    signInWith(POLICY, "secret/team");

    browser.awaitText("Contents", "listed");
  }

  @Test
  void enter_saves_a_field_of_one_line_and_a_final_line_break_is_pointed_out() {
    signInWith(POLICY, "secret/team/");
    browser.click("New secret");
    browser.type("Path", "secret/team/db");
    browser.type("Field name", "password");

    browser.type("Value of password", "s3cret", Keys.chord(Keys.SHIFT, Keys.ENTER));
    browser.awaitText("ends with a line break");
    browser.type("Value of password", "s3cret", Keys.ENTER);

    browser.awaitText("Created secret/team/db");
    assertThat(api().get("/v1/secret/data/team/db").body()).contains("{\"password\":\"s3cret\"}");
  }
}
