// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;

/** The mount and the name of a transit key. */
public record TransitKeyPath(Mount mount, TransitName name) {
  public TransitKeyPath(Mount mount, String name) {
    this(mount, new TransitName(mount.id(), name));
  }

  /**
   * A permission on an endpoint of this key.
   *
   * @param endpoint below the mount, with {@code %s} in place of the key's name
   */
  Permission permission(String endpoint, Capability... anyOf) {
    return Permission.on(mount.path() + endpoint.replace("%s", name.value()), anyOf);
  }

  TransitKey existing(Context context) {
    return TransitTable.key(context.state(), name).orElseThrow(TransitKeyService::unknownKey);
  }

  @Override
  public String toString() {
    return mount.path() + "keys/" + name.value();
  }
}
