// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

/**
 * What serves the paths below a mount.
 *
 * @param code identifies it in commands and rows
 * @param name as Vault's API calls it
 * @param version tells types of one name apart, or is 0. A mount can be upgraded to a higher one
 */
public record MountType(int code, String name, int version, boolean isLoginMethod) {
  /** The type of the built-in {@code auth/token/}. Every other type belongs to a slice. */
  public static final MountType TOKEN = loginMethod(20, "token");

  public static MountType engine(int code, String name) {
    return new MountType(code, name, 0, false);
  }

  public static MountType loginMethod(int code, String name) {
    return new MountType(code, name, 0, true);
  }

  public MountType withVersion(int number) {
    return new MountType(code, name, number, isLoginMethod);
  }

  boolean canBecome(MountType other) {
    return name.equals(other.name) && version <= other.version;
  }

  /** Its name in route patterns, such as {@code kv2} or {@code transit}. */
  @Override
  public String toString() {
    return version == 0 ? name : name + version;
  }
}
