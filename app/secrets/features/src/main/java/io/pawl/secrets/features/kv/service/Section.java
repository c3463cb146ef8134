// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import com.google.common.base.Ascii;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;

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
        mount.path() + (mount.type().equals(KvMounts.V1) ? "" : segment) + name, anyOf);
  }
}
