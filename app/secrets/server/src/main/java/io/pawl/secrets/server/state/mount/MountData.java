// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A table that is swept after a mount has been removed.
 *
 * @param prefix in each key, the mount's id follows it
 * @param purge removes the row with a key, and whatever depends on it
 */
public record MountData(Bytes prefix, BiConsumer<CommandTransaction, Bytes> purge) {
  /** A slice that stores data for mounts. */
  public interface Owner {
    /** In the order in which they are swept. */
    List<MountData> mountData();
  }

  static Stream<MountData> all(Slices slices) {
    return slices.implementing(Owner.class).stream().flatMap(slice -> slice.mountData().stream());
  }

  /** The table of a row, provided that the row belongs to this mount. */
  static Optional<MountData> of(Slices slices, long mount, Bytes key) {
    return all(slices).filter(table -> key.startsWith(table.prefixOf(mount))).findFirst();
  }

  Bytes prefixOf(long mount) {
    return prefix.concat(Rows.u64(mount));
  }
}
