// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.ValueSettings;

/** The two versions of the KV engine. */
public final class KvMounts {
  public static final MountType V1 = MountType.engine(1, "kv").withVersion(1);
  public static final MountType V2 = MountType.engine(2, "kv").withVersion(2);

  /** Mounted in every new cluster, and the default of the native API. */
  public static final Mount DEFAULT = new Mount("secret/", 0, V2, Mount.Settings.UNSET);

  private static final ValueSettings UNVERSIONED = new ValueSettings(1, false, 0);

  private KvMounts() {}

  public static boolean isKv(Mount mount) {
    return mount.type().name().equals(V2.name());
  }

  /** The settings of all values in a mount. Version 1 retains no earlier versions. */
  public static ValueSettings defaultsOf(Mount mount) {
    return mount.type().equals(V1) ? UNVERSIONED : mount.settings().values();
  }
}
