// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc;

import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.TestFeatures.OIDC;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.login.io.ProviderFixture;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.spi.Feature;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one provider, or one anonymous client, can do to the logins of others. */
class OidcAttackTest extends ProviderFixture {
  private static final String CLI = "http://localhost:8250/oidc/callback";
  private static final String OTHER_PORT = "http://localhost:8251/oidc/callback";

  private final List<Feature> features =
      List.of(new SynchronousProviders().asFeature(), KV, LOGIN, JWT, OIDC);
  private InMemoryApi api = new InMemoryApi(features);
  private TestOpenIdProvider corporate;
  private TestOpenIdProvider partner;

  @BeforeEach
  void createProviders() {
    corporate = new TestOpenIdProvider(provider);
    partner = new TestOpenIdProvider(provider, "/partner");
  }

  private void enable(String path, TestOpenIdProvider openId, String... redirectUris) {
    api.operator.post("sys/auth/" + path, "type", "oidc").expect(204);
    configure(path, openId).expect(204);
    allow(path + "/role/people", redirectUris).expect(204);
  }

  private Reply configure(String path, TestOpenIdProvider openId) {
    return api.operator.send("POST", "auth/" + path + "/config", Json.write(openId.config()));
  }

  private Reply allow(String role, String... redirectUris) {
    return api.operator.post(
        "auth/" + role, "user_claim", "sub", "allowed_redirect_uris", List.of(redirectUris));
  }

  private Client proxy() {
    return api.anonymous("10.0.0.9");
  }

  /** Signs in, and returns the callback as Vault's CLI sends it: without {@code iss}. */
  private String callback(String path, TestOpenIdProvider openId, String redirectUri) {
    String url =
        proxy()
            .post("auth/" + path + "/oidc/auth_url", "redirect_uri", redirectUri)
            .text("data.auth_url");
    String query = openId.authorize(URI.create(url)).getRawQuery();
    return "auth/" + path + "/oidc/callback?" + query.replaceFirst("&iss=.*", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {CLI, "http://127.0.0.1:8250/oidc/callback?a=b", "http://[::1]:8250/"})
  void a_role_cannot_claim_the_listener_of_another_provider(String sameListener) {
    enable("oidc", partner, OTHER_PORT);
    enable("corporate", corporate, CLI);

    allow("oidc/role/people", sameListener).expect(400, "auth/corporate/", "--port");

    proxy().get(callback("corporate", corporate, CLI)).expect(200);
  }

  @Test
  void methods_share_a_redirect_uri_only_while_they_have_the_same_provider() {
    enable("admins", corporate, CLI);
    enable("auditors", corporate, CLI);
    api.operator.post("sys/auth/new", "type", "oidc").expect(204);
    allow("new/role/people", CLI).expect(204);

    configure("auditors", partner).expect(400, "auth/admins/");
    configure("new", partner).expect(400, "auth/admins/");

    proxy().get(callback("auditors", corporate, CLI)).expect(200);
  }

  @Test
  void a_write_that_is_overtaken_by_a_conflicting_one_is_refused() {
    enable("a", corporate, "https://a/");
    enable("b", corporate, "https://b/");

    api.beforeNextProposal(() -> allow("a/role/new", "https://b/").expect(204));
    configure("b", partner).expect(400, "auth/a/");
    allow("a/role/new", "https://a/").expect(204);

    api.beforeNextProposal(() -> configure("b", partner).expect(204));
    allow("a/role/new", "https://b/").expect(400, "auth/b/");

    api.beforeNextProposal(() -> enable("c", partner, CLI));
    allow("a/role/new", CLI).expect(400, "auth/c/");
  }

  @Test
  void no_code_is_redeemed_for_a_conflict_from_an_old_backup_until_it_is_resolved() {
    enable("oidc", partner, OTHER_PORT);
    int loser = api.proposals().size();
    api.beforeNextProposal(() -> enable("corporate", corporate, CLI));
    allow("oidc/role/people", CLI, OTHER_PORT).expect(400);
    // Before cluster version 4, the command that has lost this race was accepted.
    api.commit(List.of(api.proposals().get(loser).command()));
    String pending = callback("oidc", partner, CLI);

    proxy().get(pending).expect(400, "different providers");
    proxy().get(callback("corporate", corporate, CLI)).expect(400, "different providers");
    configure("corporate", corporate).expect(204);
    allow("oidc/role/people", OTHER_PORT).expect(204);
    proxy().get(pending).expect(400);

    assertThat(provider.requests).noneMatch(request -> request.path().endsWith("/token"));
    proxy().get(callback("corporate", corporate, CLI)).expect(200);
  }

  @Test
  void a_console_on_localhost_has_a_redirect_uri_for_each_method() {
    String console = "http://localhost:8200/ui/vault/auth/%s/oidc/callback";
    enable("oidc", corporate, console.formatted("oidc"));
    enable("partner", partner, console.formatted("partner"));

    proxy().get(callback("partner", partner, console.formatted("partner"))).expect(200);
    allow("partner/role/people", console.formatted("oidc")).expect(400, "auth/oidc/");
  }

  @Test
  void invalid_codes_do_not_block_a_login_from_their_address() {
    enable("oidc", corporate, CLI);
    String valid = callback("oidc", corporate, CLI);

    for (int i = 0; i < 12; i++) {
      proxy()
          .race("GET", valid.replaceFirst("code=[^&]*", "code=" + i), "")
          .forEach(reply -> reply.expect(400, "refused the code"));
    }

    proxy().get(valid).expect(200);
  }
}
