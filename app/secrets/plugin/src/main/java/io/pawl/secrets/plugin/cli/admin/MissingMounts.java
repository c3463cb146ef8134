// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import java.util.List;
import java.util.Map;

/** Detects a missing mount, which Vault's API reports as an empty listing or an unknown route. */
final class MissingMounts {
  private MissingMounts() {}

  static List<String> checkedList(VaultApiClient api, String path) {
    List<String> names = api.list(path);
    if (names.isEmpty()) {
      requireMount(api, path);
    }
    return names;
  }

  @CanIgnoreReturnValue
  static Data checkedWrite(VaultApiClient api, String path, Map<String, ?> fields) {
    try {
      return api.write(path, fields);
    } catch (Fault e) {
      if (e.sentinel() == RequestError.REQUEST_MALFORMED) {
        requireMount(api, path);
      }
      throw e;
    }
  }

  /**
   * Throws {@code MOUNT_UNKNOWN} if nothing is mounted at a path. The caller has access to the
   * path, so a denied lookup can only mean that the mount is missing.
   */
  private static void requireMount(VaultApiClient api, String path) {
    try {
      var unused = api.read("sys/internal/ui/mounts/" + path);
    } catch (Fault e) {
      throw e.sentinel() == RequestError.NOT_PERMITTED
          ? AccessError.MOUNT_UNKNOWN.fault(e, "No mount or login method serves %s.", path)
          : e;
    }
  }
}
