// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The mounts, encoded by {@link MountCodec}. No mount's path starts with that of another.
 *
 * <pre>
 * "!mount|" path              the mount; empty if the default mount has been removed
 * "!mount-count|" directory   u64, the number of mounts that were added below the directory
 * "!mount-removed|" id u64    empty; the mount's data has yet to be swept
 * </pre>
 */
public final class MountTable {
  static final int MAX_MOUNTS = 1000;

  public static final Bytes MOUNTS = Bytes.utf8("!mount|");

  static final Bytes COUNTS = Bytes.utf8("!mount-count|");
  static final Bytes REMOVED = Bytes.utf8("!mount-removed|");

  private MountTable() {}

  public static List<TableSpec> tables(Slices slices) {
    return List.of(
        new TableSpec(MOUNTS, (key, row) -> decode(row, slices)).withSecretKeys(),
        TableSpec.ofNumbers(COUNTS).withSecretKeys(),
        TableSpec.index(REMOVED));
  }

  /** The mount with exactly this path, which ends with a slash. */
  public static Optional<Mount> get(State state, String path) {
    Optional<Bytes> row = state.get(key(path));
    return row.isPresent()
        ? decode(row.get(), state.slices())
        : initial(state).filter(builtIn -> builtIn.path().equals(path));
  }

  /** The mount with this path and id. Empty once it is removed, even if the path is reused. */
  public static Optional<Mount> get(State state, String path, long id) {
    return get(state, path).filter(mount -> mount.id() == id);
  }

  static Optional<Mount> initial(State state) {
    for (Mountable slice : state.slices().implementing(Mountable.class)) {
      if (slice.initialMount().isPresent()) {
        return slice.initialMount();
      }
    }
    return Optional.empty();
  }

  /** The mount that serves a path. That includes its own path without the trailing slash. */
  public static Optional<Mount> covering(State state, String path) {
    String directory = path + "/";
    int end = 0;
    for (int segment = 0; segment < Mount.MAX_SEGMENTS && end < directory.length(); segment++) {
      end = directory.indexOf('/', end) + 1;
      Optional<Mount> mount = get(state, directory.substring(0, end));
      if (mount.isPresent()) {
        return mount;
      }
    }
    return Optional.empty();
  }

  /** All mounts, in path order. */
  public static List<Mount> all(State state) {
    SortedMap<String, Mount> all = new TreeMap<>();
    initial(state)
        .flatMap(mount -> get(state, mount.path()))
        .ifPresent(mount -> all.put(mount.path(), mount));
    state.scan(
        MOUNTS,
        (key, row) -> {
          boolean isMount = key.startsWith(MOUNTS);
          if (isMount) {
            decode(row, state.slices()).ifPresent(mount -> all.put(mount.path(), mount));
          }
          return isMount;
        });
    return List.copyOf(all.values());
  }

  /** Whether the data of a removed mount has yet to be swept. Scans the store. */
  public static boolean hasRemovedData(State state) {
    return firstRemoved(state).isPresent();
  }

  /** The id of a removed mount whose data has yet to be swept. Scans the store. */
  static Optional<Long> firstRemoved(State state) {
    return state.page(REMOVED, REMOVED, 1, (id, row) -> Rows.number(id)).items().stream()
        .findFirst();
  }

  static List<Bytes> firstKeysOf(State state, long mount, int limit) {
    return MountData.all(state.slices())
        .map(table -> table.prefixOf(mount))
        .map(prefix -> state.page(prefix, prefix, limit, (rest, row) -> prefix.concat(rest)))
        .map(StatePage::items)
        .filter(keys -> !keys.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** How many mounts were added below a directory. The empty string is the root. */
  static long countBelow(State state, String directory) {
    return state.counter(COUNTS.concat(Bytes.utf8(directory)));
  }

  static void add(CommandTransaction tx, Mount mount) {
    replace(tx, mount);
    count(tx, mount, 1);
  }

  static void replace(CommandTransaction tx, Mount mount) {
    tx.put(key(mount.path()), MountCodec.write(new ByteWriter(), mount).toBytes());
  }

  static void remove(CommandTransaction tx, Mount mount) {
    if (initial(tx).filter(it -> it.path().equals(mount.path())).isPresent()) {
      tx.put(key(mount.path()), Bytes.EMPTY);
    } else {
      tx.remove(key(mount.path()));
    }
    if (mount.id() != 0) {
      count(tx, mount, -1);
    }
    tx.put(REMOVED.concat(Rows.u64(mount.id())), Bytes.EMPTY);
  }

  static boolean awaitsSweep(State state, long mount) {
    return state.get(REMOVED.concat(Rows.u64(mount))).isPresent();
  }

  static void markSwept(CommandTransaction tx, long mount) {
    tx.remove(REMOVED.concat(Rows.u64(mount)));
  }

  private static void count(CommandTransaction tx, Mount mount, int delta) {
    String path = mount.path();
    for (int end = 0; end < path.length(); end = path.indexOf('/', end) + 1) {
      tx.add(COUNTS.concat(Bytes.utf8(path.substring(0, end))), delta);
    }
  }

  static Bytes key(String path) {
    return MOUNTS.concat(Bytes.utf8(path));
  }

  static Optional<Mount> decode(Bytes row, Slices slices) {
    return row.isEmpty()
        ? Optional.empty()
        : Optional.of(Rows.parse(row, in -> MountCodec.read(in, slices)));
  }
}
