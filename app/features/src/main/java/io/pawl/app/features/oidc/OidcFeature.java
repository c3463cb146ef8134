// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc;

import com.google.common.base.Ticker;
import io.pawl.app.features.jwt.service.JwtLogin;
import io.pawl.app.features.login.io.ProviderClient;
import io.pawl.app.features.login.service.ConfigService;
import io.pawl.app.features.oidc.http.OidcRoutes;
import io.pawl.app.features.oidc.io.NimbusOidcProvider;
import io.pawl.app.features.oidc.service.OidcLogin;
import io.pawl.app.features.oidc.service.OidcProvider;
import io.pawl.app.features.oidc.state.OidcSlice;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.machine.Slice;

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
