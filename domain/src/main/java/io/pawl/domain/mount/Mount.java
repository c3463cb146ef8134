// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.mount;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import io.pawl.domain.value.ValueSettings;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A secrets engine or a login method at a path.
 *
 * @param path with a trailing slash. That of a login method starts with {@code auth/}
 * @param id the revision that created it. Its data is stored under this id, so a later mount at the
 *     same path starts empty
 */
public record Mount(String path, long id, Type type, Settings settings) {
  public static final int MAX_SEGMENTS = 5;
  public static final String AUTH = "auth/";

  private static final int MAX_PATH_LENGTH = 128;
  private static final int MAX_DESCRIPTION_BYTES = 512;
  private static final ValueSettings UNVERSIONED = new ValueSettings(1, false, 0);
  private static final Pattern PATH = Pattern.compile("(\\w[\\w.-]*/){1," + MAX_SEGMENTS + "}");

  /** The first segments of the native API's paths. */
  private static final Set<String> RESERVED =
      Set.of(
          "access",
          "backup",
          "changes",
          "cluster",
          "compaction",
          "digest",
          "keys",
          "members",
          "revision",
          "snapshot",
          "status",
          "tokens",
          "transactions",
          "values",
          "writers");

  /** Served by Pawl itself, or kept free because Vault's clients give them a meaning. */
  private static final Set<String> BUILT_IN =
      Set.of("sys/", "auth/token/", "auth/cert/", "cubbyhole/", "identity/");

  /** Mounted in every new cluster, and the default of the native API. */
  public static final Mount DEFAULT = new Mount("secret/", 0, Type.KV2, Settings.UNSET);

  /** What serves the paths below a mount. */
  public enum Type {
    KV1(1),
    KV2(2),
    TRANSIT(3),
    APPROLE(16),
    JWT(17),
    KUBERNETES(18);

    private final int code;

    Type(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }

    public static Type ofCode(int code) {
      return Arrays.stream(values())
          .filter(type -> type.code == code)
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("Unknown mount type " + code + "."));
    }

    public boolean isKv() {
      return this == KV1 || this == KV2;
    }

    public boolean isLoginMethod() {
      return !isKv() && this != TRANSIT;
    }
  }

  /**
   * What can be changed after mounting.
   *
   * @param defaultTtl of the tokens that a login method issues, in milliseconds; 0 if unset
   * @param maxTtl of those tokens, in milliseconds; 0 if unset
   * @param values the defaults for the values of a KV mount
   */
  public record Settings(String description, long defaultTtl, long maxTtl, ValueSettings values) {
    public static final Settings UNSET = new Settings("", 0, 0, ValueSettings.UNSET);

    public Settings {
      checkArgument(
          Utf8.encodedLength(description) <= MAX_DESCRIPTION_BYTES,
          "A description must not exceed %s bytes.",
          MAX_DESCRIPTION_BYTES);
      checkArgument(defaultTtl >= 0 && maxTtl >= 0, "A TTL must not be negative.");
      checkArgument(
          maxTtl == 0 || defaultTtl <= maxTtl, "default_lease_ttl must not exceed max_lease_ttl.");
    }
  }

  public Mount {
    checkArgument(
        path.length() <= MAX_PATH_LENGTH && PATH.matcher(path).matches(),
        "A mount path must have at most %s segments and %s letters, digits or characters from ._-.",
        MAX_SEGMENTS,
        MAX_PATH_LENGTH);
    checkArgument(
        type.isLoginMethod() == path.startsWith(AUTH) && !path.equals(AUTH),
        "Only login methods are mounted below auth/.");
    checkArgument(
        !isReserved(path) && BUILT_IN.stream().noneMatch(path::startsWith),
        "path is already in use at %s: Pawl reserves it.",
        path);
  }

  /** The settings of all values in this mount. KV version 1 retains no earlier versions. */
  public ValueSettings valueDefaults() {
    return type == Type.KV1 ? UNVERSIONED : settings.values();
  }

  public Mount with(Settings changed) {
    return new Mount(path, id, type, changed);
  }

  /** Whether a path below {@code /v1/} belongs to the native API, so that no mount can have it. */
  public static boolean isReserved(String path) {
    int slash = path.indexOf('/');
    return RESERVED.contains(slash < 0 ? path : path.substring(0, slash));
  }
}
