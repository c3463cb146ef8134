// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.io;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.io.ProviderFixture;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.oidc.service.OidcProvider;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class NimbusOidcProviderTest extends ProviderFixture {
  private static final String DISCOVERY = "/.well-known/openid-configuration";

  private long seconds;
  private final OidcProvider oidc =
      new NimbusOidcProvider(
          CLIENT,
          new Ticker() {
            @Override
            public long read() {
              return TimeUnit.SECONDS.toNanos(seconds);
            }
          });

  @Test
  void retries_do_not_prolong_an_outage() {
    OidcConfig config = config(provider.endpoint(""));
    OidcProvider.Tokens tokens = new OidcProvider.Tokens("id", "access");
    provider.on(DISCOVERY, TestProvider.reply(503, ""));
    assertUnavailable(oidc.userInfo(config, tokens), "status 503");

    provider.on(DISCOVERY, TestProvider.reply(502, ""));
    for (; seconds < 10; seconds++) {
      assertUnavailable(oidc.userInfo(config, tokens), "status 503");
    }

    assertUnavailable(oidc.userInfo(config, tokens), "status 502");
  }

  @Test
  void a_malformed_ca_is_not_reported_as_an_outage() {
    assertThatThrownBy(oidc.check(config(new Endpoint("https://localhost", "not PEM")))::join)
        .hasCauseInstanceOf(IllegalArgumentException.class);
  }

  private static OidcConfig config(Endpoint issuer) {
    return new OidcConfig(
        new JwtConfig(new SigningKeys.Discovery(issuer), "", "", List.of()), "pawl");
  }
}
