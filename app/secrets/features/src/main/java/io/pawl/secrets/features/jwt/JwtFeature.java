// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt;

import com.google.common.base.Ticker;
import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.jwt.http.JwtRoutes;
import io.pawl.secrets.features.jwt.io.NimbusJwtVerifier;
import io.pawl.secrets.features.jwt.service.JwtLogin;
import io.pawl.secrets.features.jwt.service.JwtVerifier;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.features.login.state.LoginMethod;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

/** Logins with a JWT that a trusted issuer has signed. */
public final class JwtFeature implements Feature {

  @Override
  public Slice slice() {
    return new LoginMethod(JwtBinding.METHOD, JwtBinding::read, JwtConfig::read);
  }

  @Override
  public void install(Host host) {
    ProviderClient providers = host.require(ProviderClient.class);
    JwtVerifier verifier =
        host.find(JwtVerifier.class)
            .orElseGet(() -> new NimbusJwtVerifier(providers, Ticker.systemTicker()));
    JwtLogin login =
        new JwtLogin(host.require(LoginService.class), host.require(ConfigService.class), verifier);
    new JwtRoutes(host.provide(JwtLogin.class, login)).addTo(host.vaultRoutes());
  }
}
