// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc;

import com.google.common.base.Ticker;
import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.jwt.service.JwtLogin;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.oidc.http.OidcRoutes;
import io.pawl.secrets.features.oidc.io.NimbusOidcProvider;
import io.pawl.secrets.features.oidc.service.OidcLogin;
import io.pawl.secrets.features.oidc.service.OidcProvider;
import io.pawl.secrets.features.oidc.state.OidcSlice;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

/** Logins of people, through an OpenID provider in their browser (ADR 0079). */
public final class OidcFeature implements Feature {
  @Override
  public Slice slice() {
    return new OidcSlice();
  }

  @Override
  public void install(Host host) {
    OidcProvider provider =
        host.find(OidcProvider.class)
            .orElseGet(
                () ->
                    new NimbusOidcProvider(
                        host.require(ProviderClient.class), Ticker.systemTicker()));
    OidcLogin login =
        new OidcLogin(
            host.require(JwtLogin.class),
            host.require(ConfigService.class),
            provider,
            host.entropy());
    new OidcRoutes(login).addTo(host.vaultRoutes());
  }
}
