// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.approle;

import io.pawl.app.features.approle.http.AppRoleRoutes;
import io.pawl.app.features.approle.service.AppRoleService;
import io.pawl.app.features.approle.state.AppRoleSlice;
import io.pawl.app.features.login.service.LoginService;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.machine.Slice;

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
