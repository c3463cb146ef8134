// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.api;

import com.google.common.base.Ascii;
import io.pawl.app.api.AccessApi.PathRule;
import java.util.List;

/** The shorthand of {@code pawl allow}: a level of access to the values under a prefix. */
public enum Level {
  READ,
  /** Includes read access. */
  WRITE;

  /**
   * The rules that grant this level on a prefix within a mount.
   *
   * @param isVersioned whether the mount is KV version 2
   */
  public List<PathRule> rules(String mount, boolean isVersioned, String prefix) {
    String values = prefix + "*";
    if (!isVersioned) {
      return List.of(
          this == READ
              ? rule(mount + values, "read", "list")
              : rule(mount + values, "create", "read", "update", "delete", "list"));
    }
    return this == READ
        ? List.of(
            rule(mount + "data/" + values, "read"),
            rule(mount + "metadata/" + values, "read", "list"))
        : List.of(
            rule(mount + "data/" + values, "create", "read", "update", "patch", "delete"),
            rule(
                mount + "metadata/" + values,
                "create",
                "read",
                "update",
                "patch",
                "delete",
                "list"),
            rule(mount + "delete/" + values, "update"),
            rule(mount + "undelete/" + values, "update"),
            rule(mount + "destroy/" + values, "update"));
  }

  private static PathRule rule(String pattern, String... capabilities) {
    return new PathRule(pattern, List.of(capabilities));
  }

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }
}
