// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.service;

import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.GroupError;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupTable;
import java.util.Optional;

/** A group as a request identifies it. */
public record GroupRef(GroupTable.Selector selector, String value) {
  public static final String GROUPS = "identity/group";
  public static final String LOOKUP = "identity/lookup/group";
  public static final String ALIASES = "identity/group-alias";

  public static String directoryOf(GroupTable.Selector selector) {
    return switch (selector) {
      case ID -> GROUPS + "/id";
      case NAME -> GROUPS + "/name";
      case ALIAS_ID -> ALIASES + "/id";
    };
  }

  /** Its path in policies. */
  public String path() {
    return directoryOf(selector) + "/" + value;
  }

  Optional<Group> find(State state) {
    return GroupTable.get(state, selector, value);
  }

  Group existing(State state) {
    return find(state)
        .orElseThrow(
            () -> GroupError.GROUP_UNKNOWN.fault("There is no such group or group alias."));
  }
}
