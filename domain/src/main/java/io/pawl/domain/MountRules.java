// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Command.SweepMount;
import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.mount.Mount;
import java.util.Optional;

/**
 * Applies changes to mounts. Each one moves the rules version, so a request that relied on the old
 * mount cannot take effect after the change. In particular, a removed mount gains no more data.
 */
final class MountRules {
  private MountRules() {}

  static StoredResult add(State state, Mount mount, long revision) {
    MountTable mounts = state.mounts();
    if (mounts.covering(mount.path()).isPresent() || mounts.countBelow(mount.path()) > 0) {
      return Refusal.of(RefusalCode.MOUNT_PATH_IN_USE, mount);
    }
    if (mounts.countBelow("") >= MountTable.MAX_MOUNTS) {
      return Refusal.of(RefusalCode.MOUNTS_FULL, MountTable.MAX_MOUNTS);
    }
    mounts.add(new Mount(mount.path(), revision, mount.type(), mount.settings()));
    return changed(state, revision);
  }

  static StoredResult tune(State state, Mount tuned, long revision) {
    Optional<Mount> current =
        state.mounts().get(tuned.path()).filter(mount -> mount.id() == tuned.id());
    if (current.isEmpty()) {
      return Refusal.of(RefusalCode.MOUNT_UNKNOWN, tuned);
    }
    Mount.Type type = current.get().type();
    if (type != tuned.type() && !(type == Mount.Type.KV1 && tuned.type() == Mount.Type.KV2)) {
      return Refusal.of(RefusalCode.MOUNT_TYPE_FIXED, tuned);
    }
    state.mounts().replace(tuned);
    return changed(state, revision);
  }

  static StoredResult remove(State state, String path, long revision) {
    state.mounts().get(path).ifPresent(state.mounts()::remove);
    return changed(state, revision);
  }

  static StoredResult sweep(State state, SweepMount sweep, long revision) {
    if (state.mounts().awaitsSweep(sweep.mount())) {
      state.mounts().sweep(sweep);
    }
    return new Done(revision, 0);
  }

  private static StoredResult changed(State state, long revision) {
    state.putRulesVersion(revision);
    return new Done(revision, 0);
  }
}
