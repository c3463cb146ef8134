// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.Slices;
import java.util.List;
import java.util.Optional;

/** A slice that defines a secrets engine or a login method. */
public interface Mountable {
  List<MountType> mountTypes();

  /** The mount that a new cluster starts with. Its id is 0, so only one slice can have one. */
  default Optional<Mount> initialMount() {
    return Optional.empty();
  }

  /** The types of all slices. */
  static List<MountType> allTypes(Slices slices) {
    return slices.implementing(Mountable.class).stream()
        .flatMap(slice -> slice.mountTypes().stream())
        .toList();
  }
}
