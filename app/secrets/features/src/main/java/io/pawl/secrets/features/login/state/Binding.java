// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.Optional;

/** The part of a role that is specific to its login method: which credentials it accepts. */
public interface Binding {
  MountType method();

  /** Writes the fields. The caller records the method. */
  ByteWriter writeTo(ByteWriter out);

  /**
   * Whether each subject is a principal. Workloads share that of their role instead, because they
   * can often choose their subjects, and would get a share of each member for every one.
   */
  default boolean admitsPeople() {
    return false;
  }

  /** What selects the role at login instead of its name. It is unique within the mount. */
  default Optional<String> alias() {
    return Optional.empty();
  }
}
