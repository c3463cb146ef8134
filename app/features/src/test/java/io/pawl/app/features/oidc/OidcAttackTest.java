// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc;

import static io.pawl.app.features.TestFeatures.JWT;
import static io.pawl.app.features.TestFeatures.KV;
import static io.pawl.app.features.TestFeatures.LOGIN;
import static io.pawl.app.features.TestFeatures.OIDC;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.features.SynchronousProviders;
import io.pawl.app.features.login.io.ProviderFixture;
import io.pawl.app.protocol.json.Json;
import io.pawl.app.server.http.InMemoryApi;
import io.pawl.app.server.http.InMemoryApi.Client;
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

  private final InMemoryApi api =
      new InMemoryApi(List.of(new SynchronousProviders().asFeature(), KV, LOGIN, JWT, OIDC));
  private final Client proxy = api.anonymous("10.0.0.9");
  private TestOpenIdProvider corporate;
  private TestOpenIdProvider partner;

  @BeforeEach
  void createProviders() {
    corporate = new TestOpenIdProvider(provider);
    partner = new TestOpenIdProvider(provider, "/partner");
  }

  private void enable(String path, TestOpenIdProvider openId, String... redirectUris) {
    String role = "auth/" + path + "/role/people";
    api.operator.post("sys/auth/" + path, "type", "oidc").expect(204);
    api.operator.send("POST", "auth/" + path + "/config", Json.write(openId.config())).expect(204);
    api.operator
        .post(role, "user_claim", "sub", "allowed_redirect_uris", List.of(redirectUris))
        .expect(204);
  }

  /** Signs in, and returns the callback as Vault's CLI sends it: without {@code iss}. */
  private String callback(String path, TestOpenIdProvider openId, String redirectUri) {
    String url =
        proxy
            .post("auth/" + path + "/oidc/auth_url", "redirect_uri", redirectUri)
            .text("data.auth_url");
    String query = openId.authorize(URI.create(url)).getRawQuery();
    return "auth/" + path + "/oidc/callback?" + query.replaceFirst("&iss=.*", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {CLI, "http://127.0.0.1:8250/oidc/callback?a=b", "http://[::1]:8250/"})
  void a_code_from_the_listener_of_another_provider_is_never_redeemed(String sameListener) {
    enable("corporate", corporate, sameListener);
    enable("partner", partner, CLI, OTHER_PORT);

    proxy.get(callback("partner", partner, CLI)).expect(400, "auth/corporate/", "--port");

    assertThat(provider.requests).noneMatch(request -> request.path().endsWith("/token"));
    proxy.get(callback("partner", partner, OTHER_PORT)).expect(200);
  }

  @Test
  void the_default_method_keeps_its_redirect_uri_and_shares_it_only_with_the_same_provider() {
    enable("partner", partner, CLI);
    enable("oidc", corporate, CLI);
    enable("admins", corporate, OTHER_PORT);
    enable("auditors", corporate, OTHER_PORT);

    proxy.get(callback("oidc", corporate, CLI)).expect(200);
    proxy.get(callback("auditors", corporate, OTHER_PORT)).expect(200);
    proxy.get(callback("partner", partner, CLI)).expect(400, "auth/oidc/");
  }

  @Test
  void a_console_on_localhost_has_a_redirect_uri_for_each_method() {
    String console = "http://localhost:8200/ui/vault/auth/%s/oidc/callback";
    enable("oidc", corporate, console.formatted("oidc"));
    enable("partner", partner, console.formatted("partner"), console.formatted("oidc"));

    proxy.get(callback("partner", partner, console.formatted("partner"))).expect(200);
    proxy.get(callback("partner", partner, console.formatted("oidc"))).expect(400, "auth/oidc/");
  }

  @Test
  void invalid_codes_do_not_block_a_login_from_their_address() {
    enable("oidc", corporate, CLI);
    String valid = callback("oidc", corporate, CLI);

    for (int i = 0; i < 12; i++) {
      proxy
          .race("GET", valid.replaceFirst("code=[^&]*", "code=" + i), "")
          .forEach(reply -> reply.expect(400, "refused the code"));
    }

    proxy.get(valid).expect(200);
  }
}
