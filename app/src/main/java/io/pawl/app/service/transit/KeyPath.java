// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.transit;

import io.pawl.app.pipeline.Context;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.transit.TransitName;

/** The mount and the name of a transit key. */
public record KeyPath(Mount mount, TransitName name) {
  public KeyPath(Mount mount, String name) {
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
    return context.state().transit().key(name).orElseThrow(TransitKeyService::unknownKey);
  }

  @Override
  public String toString() {
    return mount.path() + "keys/" + name.value();
  }
}
