// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.oidc.TestOpenIdProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Follows "Onboard a team" in the console's guide. Only the application uses the API directly. */
final class OnboardingTest extends ConsoleTest {
  private static final String POLICY =
      """
      path "billing/data/*" { capabilities = ["create", "read", "update"] }
      path "billing/metadata/*" { capabilities = ["read", "list"] }
      """;

  @Test
  void a_team_is_onboarded_without_a_terminal(@TempDir Path directory) throws IOException {
    try (TestProvider server = new TestProvider(directory)) {
      signIn("secrets");
      addMount();
      addPolicy();
      addSingleSignOn(new TestOpenIdProvider(server).config());
      addGroup();
      Map<String, String> credentials = addApplication();
      browser.click("Sign out");

      storeSecretAsDeveloper();

      String token = tokenIn(post("auth/approle/login", credentials));
      assertThat(api().send("GET", "/v1/billing/data/db", "", "X-Vault-Token", token).body())
          .contains("hunter2");
      explainDevelopersAccess();
    }
  }

  private static void addMount() {
    browser.click("New mount");
    browser.type("Path", "billing", Keys.ENTER);
    browser.awaitText("billing/ KV version 2");
  }

  private static void addPolicy() throws IOException {
    browser.click("Access");
    browser.click("New policy");
    browser.type("Name", "billing");
    browser.type("Rules", POLICY.replace(", \"list\"", " \"list\""));
    browser.click("Create");
    browser.awaitText("Line 2");
    browser.review("onboarding-policy");
    browser.type("Rules", POLICY);
    browser.click("Create");
    browser.awaitText("Created the policy", "billing/data/*");
  }

  private static void addSingleSignOn(Map<String, String> provider) throws IOException {
    browser.click("Roles");
    browser.click("New login method");
    browser.choose("Type", "OIDC");
    browser.toggle("List it publicly");
    browser.type("Description", "Your company account");
    browser.type("Path", "oidc", Keys.ENTER);

    browser.click("Configure: oidc");
    browser.type("Issuer URL", requireNonNull(provider.get("oidc_discovery_url")));
    browser.type("Issuer CA", requireNonNull(provider.get("oidc_discovery_ca_pem")));
    browser.type("Client ID", TestOpenIdProvider.CLIENT_ID);
    browser.type("Client secret", TestOpenIdProvider.CLIENT_SECRET);
    browser.type("Default role", "people", Keys.ENTER);

    browser.click("New role: oidc");
    browser.type("Name", "people");
    browser.review("onboarding-role");
    browser.click("Create");
  }

  private static void addGroup() throws IOException {
    browser.click("Groups");
    browser.click("New group");
    browser.type("Name", "billing-team");
    browser.type("Policies", "billing");
    browser.type("Group at the provider", "developers", Keys.ENTER);
    browser.awaitText("billing-team billing developers auth/oidc/");
    browser.review("onboarding-groups");
  }

  /** Returns the fields with which the application logs in. */
  private static Map<String, String> addApplication() throws IOException {
    browser.click("Roles");
    browser.click("New login method");
    browser.type("Path", "approle", Keys.ENTER);
    browser.click("New role: approle");
    browser.type("Name", "invoices");
    browser.type("Policies", "billing", Keys.ENTER);

    browser.click("New secret ID: invoices");
    browser.awaitText("Credentials for invoices");
    browser.review("onboarding-credentials");
    List<String> shown = browser.texts("dialog pre");
    browser.click("Close");
    return Map.of("role_id", shown.get(0), "secret_id", shown.get(1));
  }

  private static void storeSecretAsDeveloper() throws IOException {
    browser.awaitText("Your company account");
    browser.review("developer-sign-in");
    browser.click("Sign in with oidc");
    browser.awaitText("oidc-dana", "No secrets here yet");
    assertThat(browser.texts(".sidebar a")).containsExactly("Secrets", "Cluster");

    browser.click("New secret");
    browser.type("Field name", "password");
    browser.type("Value of password", "hunter2");
    browser.type("Path", "billing/db", Keys.ENTER);
    browser.click("Show fields");
    browser.awaitText("Add field");
    browser.review("developer-secret");
    assertThat(browser.text()).doesNotContain("Delete", "Destroy", "Edit metadata", "denied");
  }

  private static void explainDevelopersAccess() {
    browser.forget(api().url());
    signIn("access?tab=tokens&search=dana");
    browser.click("Explain " + onlyAccessor());
    browser.type("Path", "billing/db", Keys.ENTER);
    browser.awaitText("Allowed", "Policies from groups", "billing-team billing");
  }

  private static String onlyAccessor() {
    browser.awaitText("1 in total");
    return browser.texts("td[data-column=Accessor]").get(0);
  }
}
