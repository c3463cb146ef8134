// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.mount;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.domain.access.Capability.CREATE;
import static io.pawl.domain.access.Capability.DELETE;
import static io.pawl.domain.access.Capability.LIST;
import static io.pawl.domain.access.Capability.PATCH;
import static io.pawl.domain.access.Capability.UPDATE;

import com.google.common.base.Ascii;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Rule;
import java.util.List;

/** The shorthand of {@code pawl allow}: a level of access to the values under a prefix. */
public enum Level {
  READ,
  /** Includes read access. */
  WRITE;

  /** The rules that grant this level. */
  public List<Rule> rules(Mount mount, String prefix) {
    checkArgument(
        !("/" + prefix).contains("/+/"), "In a policy, a directory named + would be a wildcard.");
    String values = prefix + "*";
    String root = mount.path();
    if (mount.type() == Mount.Type.KV1) {
      return List.of(
          this == READ
              ? Rule.of(root + values, Capability.READ, LIST)
              : Rule.of(root + values, CREATE, Capability.READ, UPDATE, DELETE, LIST));
    }
    return this == READ
        ? List.of(
            Rule.of(root + "data/" + values, Capability.READ),
            Rule.of(root + "metadata/" + values, Capability.READ, LIST))
        : List.of(
            Rule.of(root + "data/" + values, CREATE, Capability.READ, UPDATE, PATCH, DELETE),
            Rule.of(
                root + "metadata/" + values, CREATE, Capability.READ, UPDATE, PATCH, DELETE, LIST),
            Rule.of(root + "delete/" + values, UPDATE),
            Rule.of(root + "undelete/" + values, UPDATE),
            Rule.of(root + "destroy/" + values, UPDATE));
  }

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
