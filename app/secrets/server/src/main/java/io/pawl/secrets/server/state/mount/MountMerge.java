// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Merge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Combines the mounts that a restore keeps with those of the backup. */
public final class MountMerge implements Merge {
  /**
   * Returns the mounts that a restore can keep: those that the backup has too, and those whose path
   * and id it does not use.
   *
   * @param backup returns the backup's rows with a key prefix
   */
  public static List<Mount> compatible(
      State state, List<Mount> live, Function<Bytes, Map<Bytes, Bytes>> backup) {
    Map<Bytes, Bytes> removed = backup.apply(MountTable.REMOVED);
    Map<Bytes, Bytes> rows = backup.apply(MountTable.MOUNTS);
    List<Mount> restored = new ArrayList<>();
    rows.forEach((key, row) -> MountTable.decode(row, state.slices()).ifPresent(restored::add));
    MountTable.initial(state)
        .filter(mount -> !rows.containsKey(MountTable.key(mount.path())))
        .ifPresent(restored::add);
    return live.stream()
        .filter(mount -> !removed.containsKey(MountTable.REMOVED.concat(Rows.u64(mount.id()))))
        .filter(mount -> restored.stream().noneMatch(other -> conflict(mount, other)))
        .toList();
  }

  private static boolean conflict(Mount a, Mount b) {
    return a.id() == b.id()
        ? !a.path().equals(b.path()) || !a.type().equals(b.type())
        : a.path().startsWith(b.path()) || b.path().startsWith(a.path());
  }

  @Override
  public boolean covers(Bytes key) {
    return key.startsWith(MountTable.COUNTS) || key.startsWith(MountTable.MOUNTS);
  }

  /** The counters sort first, so they have been removed by the time that a mount is counted. */
  @Override
  public void clear(CommandTransaction tx, Bytes key, Bytes row, List<Long> keptMounts) {
    tx.remove(key);
    if (key.startsWith(MountTable.MOUNTS)) {
      MountTable.decode(row, tx.slices())
          .filter(mount -> keptMounts.contains(mount.id()))
          .ifPresent(mount -> MountTable.add(tx, mount));
    }
  }

  @Override
  public void load(CommandTransaction tx, Bytes key, Bytes row) {
    if (key.startsWith(MountTable.COUNTS)) {
      return;
    }
    Optional<Mount> restored = MountTable.decode(row, tx.slices());
    if (tx.get(key).isPresent()) {
      restored.ifPresent(mount -> MountTable.replace(tx, mount));
    } else if (restored.isPresent() && restored.get().id() != 0) {
      MountTable.add(tx, restored.get());
    } else {
      tx.put(key, row); // Built-in mounts are not counted.
    }
  }
}
