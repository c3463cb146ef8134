// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.jwt;

import com.google.common.base.Ticker;
import io.pawl.app.features.jwt.http.JwtRoutes;
import io.pawl.app.features.jwt.io.NimbusJwtVerifier;
import io.pawl.app.features.jwt.service.JwtLogin;
import io.pawl.app.features.jwt.service.JwtVerifier;
import io.pawl.app.features.jwt.state.JwtSlice;
import io.pawl.app.features.login.io.ProviderClient;
import io.pawl.app.features.login.service.LoginService;
import io.pawl.app.features.login.service.RoleService;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.machine.Slice;

/** Logins with a JWT that a trusted issuer has signed. */
public final class JwtFeature implements Feature {

  @Override
  public Slice slice() {
    return new JwtSlice();
  }

  @Override
  public void install(Host host) {
    ProviderClient providers = host.require(ProviderClient.class);
    RoleService roles = new RoleService();
    JwtVerifier verifier =
        host.find(JwtVerifier.class)
            .orElseGet(
                () ->
                    new NimbusJwtVerifier(providers, providers.executor(), Ticker.systemTicker()));
    JwtLogin login = new JwtLogin(host.require(LoginService.class), roles, verifier);
    new JwtRoutes(roles, host.provide(JwtLogin.class, login)).addTo(host.vaultRoutes());
  }
}
