// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.AccessApi;
import io.pawl.app.api.Level;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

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
    operator.access().allow("reports", Level.READ, "reports/");
    operator.access().forceDenial("mallory");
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
  void the_roles_of_every_login_method_are_listed() throws IOException {
    signIn("access?tab=roles");
    browser.awaitText("auth/approle/", "invoices", "auth/ci/github/", "deploy", "No roles");
    browser.review("access-roles");

    browser.click("Settings of invoices");
    browser.awaitText("token_policies billing", "token_ttl 2 hours");
    browser.review("access-role");
    browser.click("Close");
    browser.click("Settings of deploy");
    browser.awaitText("bound_subject " + MARKUP);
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

    browser.type("Path", "secret/data/billing/db", Keys.ENTER);
    browser.awaitText("Allowed: read, update");

    browser.type("Path", "secret/data/billing/private/key", Keys.ENTER);
    browser.awaitText("Denied", "private/* deny billing decides", "update billing overridden");
    browser.review("access-explain");

    browser.type("Path", "secret/data/other", Keys.ENTER);
    browser.awaitText("No rule matches");

    browser.type("Principal", "mallory", Keys.ENTER);
    browser.awaitText("mallory was suspended");
  }
}
