// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import io.pawl.secrets.server.state.Annotations;
import java.util.regex.Pattern;

/**
 * A secrets engine or a login method at a path.
 *
 * @param path with a trailing slash. That of a login method starts with {@code auth/}
 * @param id the revision that created it. Its data is stored under this id, so a later mount at the
 *     same path starts empty
 */
public record Mount(String path, long id, MountType type, Settings settings) {
  static final int MAX_SEGMENTS = 5;
  public static final String AUTH = "auth/";

  /** The annotation that {@linkplain #isAdvertised advertises} a mount. */
  public static final String VISIBILITY = "listing_visibility";

  private static final int MAX_PATH_LENGTH = 128;
  private static final int MAX_DESCRIPTION_BYTES = 512;
  private static final Pattern PATH = Pattern.compile("(\\w[\\w.-]*/){1," + MAX_SEGMENTS + "}");

  /**
   * What can be changed after mounting.
   *
   * @param defaultTtl of the tokens that a login method issues, in milliseconds; 0 if unset
   * @param maxTtl of those tokens, in milliseconds; 0 if unset
   * @param values the defaults for the values of a KV mount
   */
  public record Settings(
      String description,
      long defaultTtl,
      long maxTtl,
      ValueSettings values,
      Annotations annotations) {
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

    public Settings(String description, long defaultTtl, long maxTtl, ValueSettings values) {
      this(description, defaultTtl, maxTtl, values, Annotations.NONE);
    }

    public Settings withDescription(String changed) {
      return new Settings(changed, defaultTtl, maxTtl, values, annotations);
    }

    public Settings with(ValueSettings changed) {
      return new Settings(description, defaultTtl, maxTtl, changed, annotations);
    }

    public Settings with(Annotations changed) {
      return new Settings(description, defaultTtl, maxTtl, values, changed);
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
  }

  public Mount with(Settings changed) {
    return changed.equals(settings) ? this : new Mount(path, id, type, changed);
  }

  /** Identifies the mount in Vault's API. A later mount at the same path has another one. */
  public String accessor() {
    return "%s%s_%08x".formatted(type.isLoginMethod() ? "auth_" : "", type.name(), id);
  }

  /** Whether a sign-in page may offer it to callers that have no credential yet. */
  public boolean isAdvertised() {
    return settings.annotations().get(VISIBILITY).filter("unauth"::equals).isPresent();
  }
}
