// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login;

import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.features.login.state.LoginSlice;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** What the login methods share: roles, and the connections to providers. */
public final class LoginFeature implements Feature {
  private static final int THREADS = 2;

  @Override
  public Slice slice() {
    return new LoginSlice();
  }

  @Override
  public void install(Host host) {
    host.provide(LoginService.class, new LoginService(host.require(TokenService.class)));
    host.provide(ConfigService.class, new ConfigService(host.require(ValueReads.class)));
    // Use a separate pool, because anonymous clients can keep these threads busy.
    ExecutorService threads =
        Executors.newFixedThreadPool(THREADS, task -> new Thread(task, "pawl-login"));
    host.onClose(threads::shutdown);
    host.provide(ProviderClient.class, new ProviderClient(threads, ProviderClient.TIMEOUT));
  }
}
