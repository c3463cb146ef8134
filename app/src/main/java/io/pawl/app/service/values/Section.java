// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.values;

import com.google.common.base.Ascii;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.mount.Mount;

/** The segment between the mount and the name in a path of KV version 2. Version 1 has none. */
enum Section {
  DATA,
  METADATA,
  DELETE,
  UNDELETE,
  DESTROY;

  private final String segment = Ascii.toLowerCase(name()) + "/";

  Permission permission(Mount mount, String name, Capability... anyOf) {
    return Permission.on(
        mount.path() + (mount.type() == Mount.Type.KV1 ? "" : segment) + name, anyOf);
  }
}
