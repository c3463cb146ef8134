// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How the versions of a value are written and retained. Both a value and its mount have settings.
 * They are part of the stored form of every mount, whatever its type.
 *
 * <pre>
 * settings   max_versions u8 | cas_required u8 | delete_after_ms u64
 * </pre>
 *
 * @param maxVersions how many versions are retained; 0 if unset
 * @param casRequired whether every write must have a precondition
 * @param deleteAfter how long a new version stays readable, in milliseconds; 0 if unset
 */
public record ValueSettings(long maxVersions, boolean casRequired, long deleteAfter) {
  /** Every write of a value rewrites the list of its versions, so the list must stay short. */
  public static final int MAX_VERSIONS = 100;

  public static final int DEFAULT_VERSIONS = 10;

  /** A century, so that adding it to a timestamp cannot overflow. */
  private static final long MAX_DELETE_AFTER = TimeUnit.DAYS.toMillis(36_525);

  public static final ValueSettings UNSET = new ValueSettings(0, false, 0);

  /** Changes some of the settings. */
  public record Update(
      Optional<Long> maxVersions, Optional<Boolean> casRequired, Optional<Long> deleteAfter) {
    public Update {
      checkLimits(maxVersions.orElse(0L), deleteAfter.orElse(0L));
    }

    public ValueSettings applyTo(ValueSettings old) {
      return new ValueSettings(
          maxVersions.orElse(old.maxVersions),
          casRequired.orElse(old.casRequired),
          deleteAfter.orElse(old.deleteAfter));
    }
  }

  public ValueSettings {
    checkLimits(maxVersions, deleteAfter);
  }

  private static void checkLimits(long maxVersions, long deleteAfter) {
    checkArgument(
        maxVersions >= 0 && maxVersions <= MAX_VERSIONS,
        "max_versions must not exceed %s.",
        MAX_VERSIONS);
    checkArgument(
        deleteAfter >= 0 && deleteAfter <= MAX_DELETE_AFTER,
        "delete_version_after must not exceed 100 years.");
  }

  /** Combines a value's settings with those of its mount, by Vault's rules. */
  public ValueSettings combinedWith(ValueSettings other) {
    return new ValueSettings(
        Math.max(maxVersions, other.maxVersions),
        casRequired || other.casRequired,
        deleteAfter == 0 || other.deleteAfter == 0
            ? Math.max(deleteAfter, other.deleteAfter)
            : Math.min(deleteAfter, other.deleteAfter));
  }

  public int retainedVersions() {
    return maxVersions == 0 ? DEFAULT_VERSIONS : (int) maxVersions;
  }

  /** When a version that is stored or restored at this time expires, or 0 if it does not. */
  public long expiry(long at) {
    return deleteAfter == 0 ? 0 : at + deleteAfter;
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u8((int) maxVersions).flag(casRequired).u64(deleteAfter);
  }

  public static ValueSettings read(ByteReader in) {
    return new ValueSettings(
        in.u8("max_versions"), in.flag("cas_required"), in.u64("delete_after_ms"));
  }
}
