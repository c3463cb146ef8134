// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

@Tag("long")
final class AccessViewTest extends ConsoleTest {
  private static final String POLICY =
      """
      # %s
      path "secret/data/billing/*" {
        capabilities = ["read", "update"]
      }

      path "secret/data/billing/private/*" {
        capabilities = ["deny"]
      }
      """
          .formatted(MARKUP);

  @BeforeAll
  static void configure() {
    post("sys/policies/acl/billing", Map.of("policy", POLICY));
    post("sys/auth/approle", Map.of("type", "approle"));
    post("auth/approle/role/invoices", Map.of("token_policies", "billing", "token_ttl", "2h"));
    post("sys/auth/ci/github", Map.of("type", "jwt"));
    post("auth/ci/github/role/deploy", Map.of("user_claim", "sub", "bound_subject", MARKUP));
    post("sys/auth/kubernetes", Map.of("type", "kubernetes"));
    operator.access().allow("app:reports", Level.READ, "secret/reports/");
    operator.access().denyNew("app:mallory");
  }

  @Test
  void policies_are_shown_verbatim() throws IOException {
    signIn("access");
    browser.click("billing");

    browser.awaitText("billing/private", "principal:reports");
    assertThat(browser.texts("pre")).containsExactly(POLICY);
    browser.review("access-policies");
  }

  @Test
  void a_principal_is_listed_denied_and_readmitted() throws IOException {
    String token = operator.access().createToken("departed", true, Optional.empty()).token();
    api()
        .send(
            "POST",
            "/v1/tokens",
            "{\"name\": \"spare\", \"operator\": true}",
            "X-Vault-Token",
            token);
    signIn("access?tab=principals");
    browser.awaitText("read secret/reports/", "auth/approle/invoices", "policy root");
    browser.review("access-principals");

    browser.click("Deny app:departed");
    browser.click("Deny");
    browser.awaitText("app:departed is denied", "1 token of departed", "still work", "of spare");
    browser.review("access-denied");
    assertThat(operator.access().principal("departed").denied()).isTrue();

    browser.click("Close");
    browser.click("Readmit app:departed");
    browser.click("Readmit");
    browser.awaitText("app:departed is readmitted");
    assertThat(operator.access().principal("departed").denied()).isFalse();
  }

  @Test
  void the_roles_of_every_login_method_are_listed() throws IOException {
    signIn("access?tab=roles");
    browser.awaitText("auth/approle/", "invoices", "auth/ci/github/", "deploy", "No roles");
    browser.review("access-roles");

    browser.click("invoices");
    browser.awaitText("Policies billing", "Token TTL 2 hours");
    browser.review("access-role");
    browser.click("Close");
    browser.click("deploy");
    browser.awaitText("Subject " + MARKUP);
  }

  @Test
  void a_new_policy_does_not_replace_an_existing_one() {
    signIn("access");

    browser.click("New policy");
    browser.type("Name", "billing", Keys.ENTER);

    browser.awaitText("The policy billing already exists");
  }

  @Test
  void an_edit_changes_only_what_the_user_has_changed() {
    String role = "auth/ci/github/role/release";
    post(
        role,
        Map.of(
            "user_claim",
            "sub",
            "bound_audiences",
            List.of("a,b"),
            "bound_claims",
            Map.of("ref", "v*"),
            "bound_claims_type",
            "glob",
            "token_max_ttl",
            5401));
    Map<Object, Object> expected = new HashMap<>(read(role));
    expected.put("token_policies", List.of("a", "b"));
    signIn("access?tab=roles");

    browser.click("Edit: release");
    browser.type("Policies", "a, b", Keys.ENTER);

    browser.awaitText("Saved the role");
    assertThat(read(role)).isEqualTo(expected);
  }

  @Test
  void a_kubernetes_method_is_configured_and_warns_about_a_weak_role() {
    post("sys/auth/staging", Map.of("type", "kubernetes"));
    signIn("access?tab=roles");

    browser.click("Configure: staging");
    browser.click("Save");
    browser.click("New role: staging");
    browser.type("Name", "web");
    browser.type("Service accounts", "web");
    browser.type("Namespaces", "shop", Keys.ENTER);

    browser.awaitText("Created the role web", "has no audience");
    assertThat(read("auth/staging/config").get("kubernetes_host"))
        .isEqualTo("https://kubernetes.default.svc");
  }

  @Test
  void the_alias_of_a_group_is_added_and_removed() {
    post("identity/group/name/ci", Map.of("type", "external", "policies", "billing"));
    signIn("access?tab=groups");

    browser.click("Edit: ci");
    browser.type("Group at the provider", "runners", Keys.ENTER);
    browser.awaitText("ci billing runners auth/ci/github/");
    browser.click("Edit: ci");
    browser.type("Group at the provider", Keys.ENTER);
    browser.awaitText("ci billing – –");
  }

  @Test
  void warnings_stay_in_view_until_they_are_dismissed() throws IOException {
    signIn("access?tab=tokens");
    browser.click("New token");
    browser.type("Display name", "misspelled");
    browser.type("TTL", "9999d");
    browser.type("Policies", "biling", Keys.ENTER);
    browser.awaitText("Token created");
    assertThat(browser.texts("dialog").get(0)).contains("\"biling\" does not exist", "is capped");
    browser.review("access-warnings");
    browser.click("Close");
    browser.awaitText("is capped");

    browser.click("Groups");
    browser.click("New group");
    browser.type("Name", "misspelled");
    browser.type("Policies", "bilng", Keys.ENTER);
    browser.awaitText("Created the group", "\"bilng\" does not exist");
    assertThat(browser.text()).doesNotContain("is capped");
    browser.click("Dismiss");
    browser.awaitNoText("does not exist");
  }

  @Test
  void a_new_token_is_shown_once_and_found_by_its_display_name() throws IOException {
    signIn("access?tab=tokens");
    browser.click("New token");
    browser.type("Display name", "contractor");
    browser.type("Policies", " ", Keys.ENTER);
    browser.awaitText("Name at least one");
    browser.review("access-new-token");
    browser.type("Policies", "billing", Keys.ENTER);
    browser.awaitText("Token created");
    String token = browser.texts("dialog pre").get(0);
    browser.click("Close");

    browser.type("Filter by name", "Contract", Keys.ENTER);

    browser.awaitText("token-contractor", "1 in total");
    assertThat(browser.text()).doesNotContain(token);
    assertThat(post("auth/token/lookup", Map.of("token", token))).contains("billing");
  }

  private static Map<?, ?> read(String path) {
    Map<?, ?> response = (Map<?, ?>) requireNonNull(Json.read(api().get("/v1/" + path).body()));
    return (Map<?, ?>) requireNonNull(response.get("data"));
  }

  @Test
  void a_token_is_revoked_only_after_confirmation() throws IOException {
    var leaked =
        operator.access().createToken("backup-job", false, Optional.of(Duration.ofDays(3)));
    var other = operator.access().createToken("ci", false, Optional.empty());
    signIn("access?tab=tokens");
    browser.awaitText("backup-job " + leaked.id(), "in 3 days");
    browser.review("access-tokens");

    browser.click("Revoke a token of backup-job");
    browser.review("access-revoke");
    browser.click("Cancel");
    assertThat(isValid(leaked)).isTrue();

    browser.click("Revoke a token of backup-job");
    browser.click("Revoke");
    browser.awaitNoText(leaked.id());
    assertThat(isValid(leaked)).isFalse();
    assertThat(isValid(other)).isTrue();

    browser.click("Revoke by accessor");
    browser.type("Accessor", other.id(), Keys.ENTER);
    browser.await("the other token is revoked", () -> !isValid(other));
  }

  private static boolean isValid(AccessApi.CreateTokenResponse token) {
    return api().send("GET", "/v1/status", "", "X-Vault-Token", token.token()).statusCode() == 200;
  }

  @Test
  void a_decision_is_explained_by_the_rule_that_makes_it() throws IOException {
    signIn("access?tab=roles");
    browser.click("Explain auth/approle/invoices");

    browser.type("Path", "secret/billing/db", Keys.ENTER);
    browser.awaitText("Allowed: read, update");

    browser.type("Path", "secret/billing/private/key", Keys.ENTER);
    browser.awaitText("Denied", "private/* deny billing decides", "update billing overridden");
    browser.review("access-explain");

    browser.type("Path", "secret/other", Keys.ENTER);
    browser.awaitText("No rule matches");

    browser.toggle("Path from a policy");
    browser.type("Path", "secret/data/billing/db", Keys.ENTER);
    browser.awaitText("Allowed: read, update");

    browser.type("Principal", "mallory", Keys.ENTER);
    browser.awaitText("mallory was suspended");
  }
}
