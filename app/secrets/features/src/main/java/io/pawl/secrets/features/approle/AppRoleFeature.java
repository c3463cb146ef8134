// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle;

import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.approle.http.AppRoleRoutes;
import io.pawl.secrets.features.approle.service.AppRoleService;
import io.pawl.secrets.features.approle.state.AppRoleSlice;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

/** Logins with a role ID and a secret ID. */
public final class AppRoleFeature implements Feature {

  @Override
  public Slice slice() {
    return new AppRoleSlice();
  }

  @Override
  public void install(Host host) {
    AppRoleService appRoles = new AppRoleService(host.require(LoginService.class), host.entropy());
    new AppRoleRoutes(appRoles).addTo(host.vaultRoutes());
  }
}
