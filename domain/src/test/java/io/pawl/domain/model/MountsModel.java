// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.model;

import static io.pawl.domain.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.OrderedBytes;
import io.pawl.domain.State;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.mount.Mount;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Specifies the mounts, and which of the removed ones have yet to be swept. */
final class MountsModel {
  private final SortedMap<String, Mount> mounts = new TreeMap<>(Map.of("secret/", Mount.DEFAULT));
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
        RefusalCode.MOUNT_PATH_IN_USE,
        path);
    mounts.put(path, new Mount(path, revision, mount.type(), mount.settings()));
  }

  void tune(Mount tuned) throws Rejection {
    Optional<Mount> old = get(tuned.path()).filter(mount -> mount.id() == tuned.id());
    require(old.isPresent(), RefusalCode.MOUNT_UNKNOWN, tuned.path());
    Mount.Type type = old.orElseThrow().type();
    require(
        type == tuned.type() || (type == Mount.Type.KV1 && tuned.type() == Mount.Type.KV2),
        RefusalCode.MOUNT_TYPE_FIXED,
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
    State state = new State(rows);
    assertThat(state.mounts().all()).as("mounts").containsExactlyElementsOf(mounts.values());
    assertThat(Tables.rows(rows, "!mount-removed|")).as("unswept mounts").hasSameSizeAs(unswept);
    assertThat(state.mounts().nextSweep().map(sweep -> sweep.mount())).isEqualTo(firstUnswept());
  }
}
