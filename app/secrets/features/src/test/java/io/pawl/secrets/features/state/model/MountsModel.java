// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.TokenMount;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Specifies the mounts, and which of the removed ones have yet to be swept. */
final class MountsModel {
  private final SortedMap<String, Mount> mounts =
      new TreeMap<>(Map.of("secret/", KvMounts.DEFAULT));
  private final SortedSet<Long> unswept = new TreeSet<>();

  Optional<Mount> get(String path) {
    return Optional.ofNullable(mounts.get(path));
  }

  Optional<Long> firstUnswept() {
    return unswept.stream().findFirst();
  }

  /** The newest of the mounts that have yet to be swept. */
  Optional<Long> lastUnswept() {
    return unswept.stream().max(Long::compare);
  }

  boolean isUnswept(long id) {
    return unswept.contains(id);
  }

  void add(Mount mount, long revision) throws Rejection {
    String path = mount.path();
    require(
        mounts.keySet().stream()
            .noneMatch(other -> other.startsWith(path) || path.startsWith(other)),
        AccessRefusal.MOUNT_PATH_IN_USE,
        path);
    mounts.put(path, new Mount(path, revision, mount.type(), mount.settings()));
  }

  void tune(Mount tuned) throws Rejection {
    if (tuned.type().equals(MountType.TOKEN)) {
      mounts.put(TokenMount.PATH, tuned);
      return;
    }
    Optional<Mount> old = get(tuned.path()).filter(mount -> mount.id() == tuned.id());
    require(old.isPresent(), AccessRefusal.MOUNT_UNKNOWN, tuned.path());
    MountType type = old.orElseThrow().type();
    require(
        type.equals(tuned.type()) || (type.equals(KvMounts.V1) && tuned.type().equals(KvMounts.V2)),
        AccessRefusal.MOUNT_TYPE_FIXED,
        tuned.path());
    mounts.put(tuned.path(), tuned);
  }

  void remove(String path) {
    get(path).ifPresent(mount -> unswept.add(mount.id()));
    mounts.remove(path);
  }

  void swept(long id) {
    unswept.remove(id);
  }

  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    assertThat(MountTable.all(state)).as("mounts").containsExactlyElementsOf(mounts.values());
    assertThat(Tables.rows(rows, "!mount-removed|")).as("unswept mounts").hasSameSizeAs(unswept);
    assertThat(MountChange.Sweep.next(state).map(sweep -> sweep.mount())).isEqualTo(firstUnswept());
  }
}
