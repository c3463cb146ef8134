// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.groups;

import io.pawl.app.features.groups.http.GroupRoutes;
import io.pawl.app.features.groups.service.AliasService;
import io.pawl.app.features.groups.service.GroupService;
import io.pawl.app.features.groups.state.GroupSlice;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.machine.Slice;

/** Policies for the members of an identity provider's groups. */
public final class GroupsFeature implements Feature {
  @Override
  public Slice slice() {
    return new GroupSlice();
  }

  @Override
  public void install(Host host) {
    GroupService groups = new GroupService(host.entropy());
    new GroupRoutes(groups, new AliasService(groups)).addTo(host.vaultRoutes());
  }
}
