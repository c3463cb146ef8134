// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Command.SweepMount;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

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

  /**
   * The tables that are swept after a mount has been removed. In each of their keys, the mount's id
   * follows this prefix.
   */
  private static final List<Bytes> MOUNT_DATA =
      List.of(
          ValueTable.HISTORIES,
          LoginTable.ROLES,
          LoginTable.CONFIGS,
          TransitTable.VERSIONS,
          TransitTable.KEYS);

  static final Bytes MOUNTS = Bytes.utf8("!mount|");

  private static final Bytes COUNTS = Bytes.utf8("!mount-count|");
  private static final Bytes REMOVED = Bytes.utf8("!mount-removed|");

  private final Rows rows;

  MountTable(Rows rows) {
    this.rows = rows;
  }

  /** The mount with exactly this path, which ends with a slash. */
  public Optional<Mount> get(String path) {
    Optional<Bytes> row = rows.get(key(path));
    return row.isPresent()
        ? decode(row.get())
        : Optional.of(Mount.DEFAULT).filter(builtIn -> builtIn.path().equals(path));
  }

  /** The mount that serves a path. That includes its own path without the trailing slash. */
  public Optional<Mount> covering(String path) {
    String directory = path + "/";
    int end = 0;
    for (int segment = 0; segment < Mount.MAX_SEGMENTS && end < directory.length(); segment++) {
      end = directory.indexOf('/', end) + 1;
      Optional<Mount> mount = get(directory.substring(0, end));
      if (mount.isPresent()) {
        return mount;
      }
    }
    return Optional.empty();
  }

  /** All mounts, in path order. */
  public List<Mount> all() {
    SortedMap<String, Mount> all = new TreeMap<>();
    get(Mount.DEFAULT.path()).ifPresent(mount -> all.put(mount.path(), mount));
    rows.scan(
        MOUNTS,
        (key, row) -> {
          boolean isMount = key.startsWith(MOUNTS);
          if (isMount) {
            decode(row).ifPresent(mount -> all.put(mount.path(), mount));
          }
          return isMount;
        });
    return List.copyOf(all.values());
  }

  /** The next batch of a removed mount's data, or empty if all has been swept. Scans the store. */
  public Optional<SweepMount> nextSweep() {
    return rows.page(REMOVED, REMOVED, 1, (id, row) -> Rows.number(id)).items().stream()
        .findFirst()
        .map(id -> new SweepMount(id, firstKeysOf(id)));
  }

  private List<Bytes> firstKeysOf(long mount) {
    return dataPrefixes(mount)
        .map(
            prefix ->
                rows.page(prefix, prefix, SweepMount.MAX_KEYS, (rest, row) -> prefix.concat(rest)))
        .map(Page::items)
        .filter(keys -> !keys.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  static Stream<Bytes> dataPrefixes(long mount) {
    return MOUNT_DATA.stream().map(table -> table.concat(Rows.u64(mount)));
  }

  /** How many mounts were added below a directory. The empty string is the root. */
  long countBelow(String directory) {
    return rows.counter(COUNTS.concat(Bytes.utf8(directory)));
  }

  void add(Mount mount) {
    replace(mount);
    count(mount, 1);
  }

  void replace(Mount mount) {
    rows.put(key(mount.path()), MountCodec.write(new ByteWriter(), mount).toBytes());
  }

  void remove(Mount mount) {
    if (mount.path().equals(Mount.DEFAULT.path())) {
      rows.put(key(mount.path()), Bytes.EMPTY);
    } else {
      rows.remove(key(mount.path()));
    }
    if (mount.id() != Mount.DEFAULT.id()) {
      count(mount, -1);
    }
    rows.put(REMOVED.concat(Rows.u64(mount.id())), Bytes.EMPTY);
  }

  boolean awaitsSweep(long mount) {
    return rows.get(REMOVED.concat(Rows.u64(mount))).isPresent();
  }

  /** Applies a sweep of a removed mount. */
  void sweep(SweepMount sweep) {
    for (Bytes key : sweep.keys()) {
      if (key.startsWith(ValueTable.HISTORIES)) {
        new ValueTable(rows).purge(ValueTable.nameOf(key));
      } else if (key.startsWith(TransitTable.VERSIONS) || key.startsWith(TransitTable.KEYS)) {
        new TransitTable(rows).purge(key);
      } else {
        new LoginTable(rows).purge(sweep.mount(), key);
      }
    }
    if (sweep.keys().isEmpty()) {
      rows.remove(REMOVED.concat(Rows.u64(sweep.mount())));
    }
  }

  private void count(Mount mount, int delta) {
    String path = mount.path();
    for (int end = 0; end < path.length(); end = path.indexOf('/', end) + 1) {
      rows.add(COUNTS.concat(Bytes.utf8(path.substring(0, end))), delta);
    }
  }

  private static Bytes key(String path) {
    return MOUNTS.concat(Bytes.utf8(path));
  }

  private static Optional<Mount> decode(Bytes row) {
    return row.isEmpty() ? Optional.empty() : Optional.of(Rows.parse(row, MountCodec::read));
  }
}
