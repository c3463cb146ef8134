// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.Optional;

/** A value in a KV mount. Clients can only address values this way, whichever API they use. */
public record ValuePath(Mount mount, ValueName name) {
  public ValuePath {
    checkState(KvMounts.isKv(mount) && name.mount() == mount.id());
  }

  /**
   * Validates a name.
   *
   * @throws Fault {@code NAME_MALFORMED}
   */
  public static ValuePath of(Mount mount, String name) {
    Optional<String> error = ValueName.validate(name);
    if (error.isPresent()) {
      throw ApiError.NAME_MALFORMED.fault(error.get());
    }
    return new ValuePath(mount, new ValueName(mount.id(), name));
  }

  Permission permission(Section section, Capability... anyOf) {
    return section.permission(mount, name.value(), anyOf);
  }

  /** In KV version 1, every deletion is permanent. */
  ValueChange.Delete deletion(ValueChange.Condition condition, boolean withHistory) {
    return new ValueChange.Delete(name, condition, withHistory || mount.type().equals(KvMounts.V1));
  }

  /** As the audit log names it. Mounts do not nest, so this is unambiguous. */
  @Override
  public String toString() {
    return mount.path() + name.value();
  }
}
