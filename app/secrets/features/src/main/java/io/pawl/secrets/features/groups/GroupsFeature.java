// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.groups.http.GroupRoutes;
import io.pawl.secrets.features.groups.service.AliasService;
import io.pawl.secrets.features.groups.service.GroupService;
import io.pawl.secrets.features.groups.state.GroupSlice;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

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
