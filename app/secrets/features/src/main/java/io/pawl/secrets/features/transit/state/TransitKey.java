// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.key.KeyChange;
import java.util.Optional;

/**
 * A transit key, without its {@linkplain TransitVersion versions}.
 *
 * @param minAvailableVersion the versions below it have been destroyed; 0 if it was never set
 * @param minEncryptionVersion 0 if any version that decrypts may also encrypt
 * @param autoRotatePeriod in milliseconds; 0 if the key is not rotated on a schedule
 */
public record TransitKey(
    TransitName name,
    long latestVersion,
    long minAvailableVersion,
    long minDecryptionVersion,
    long minEncryptionVersion,
    boolean deletionAllowed,
    long autoRotatePeriod) {
  public static final long MIN_ROTATE_PERIOD = KeyChange.ScheduleRotation.MIN_PERIOD;

  /** A change to a key's settings. An empty field leaves its setting unchanged. */
  public record Update(
      Optional<Long> minAvailableVersion,
      Optional<Long> minDecryptionVersion,
      Optional<Long> minEncryptionVersion,
      Optional<Boolean> deletionAllowed,
      Optional<Long> autoRotatePeriod) {
    public Update {
      autoRotatePeriod.ifPresent(TransitKey::checkRotatePeriod);
    }

    public static Update trimTo(long version) {
      return new Update(
          Optional.of(version),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
  }

  /** A key that is about to get its first version. */
  static TransitKey empty(TransitName name, long autoRotatePeriod) {
    return new TransitKey(name, 0, 0, 1, 0, false, autoRotatePeriod);
  }

  static void checkRotatePeriod(long millis) {
    checkArgument(
        millis == 0 || millis >= MIN_ROTATE_PERIOD,
        "auto_rotate_period must be 0 or at least an hour.");
  }

  /** The oldest version that is still stored. */
  public long oldestVersion() {
    return Math.max(1, minAvailableVersion);
  }

  /** Whether the minimum versions are in order. As in Vault, trimming requires all to be set. */
  boolean isConsistent() {
    return oldestVersion() <= minDecryptionVersion
        && minDecryptionVersion <= latestVersion
        && (minEncryptionVersion == 0
            ? minAvailableVersion == 0
            : minDecryptionVersion <= minEncryptionVersion
                && minEncryptionVersion <= latestVersion);
  }

  public TransitKey rotated() {
    return new TransitKey(
        name,
        latestVersion + 1,
        minAvailableVersion,
        minDecryptionVersion,
        minEncryptionVersion,
        deletionAllowed,
        autoRotatePeriod);
  }

  /** Also stores and decrypts the versions that another key does, which may leave a gap. */
  TransitKey withVersionsOf(TransitKey other) {
    return new TransitKey(
        name,
        Math.max(latestVersion, other.latestVersion),
        Math.min(minAvailableVersion, other.minAvailableVersion),
        Math.min(minDecryptionVersion, other.minDecryptionVersion),
        minEncryptionVersion,
        deletionAllowed,
        autoRotatePeriod);
  }

  /** The result may not be {@linkplain #isConsistent consistent}. */
  public TransitKey with(Update update) {
    return new TransitKey(
        name,
        latestVersion,
        update.minAvailableVersion().orElse(minAvailableVersion),
        Math.max(1, update.minDecryptionVersion().orElse(minDecryptionVersion)),
        update.minEncryptionVersion().orElse(minEncryptionVersion),
        update.deletionAllowed().orElse(deletionAllowed),
        update.autoRotatePeriod().orElse(autoRotatePeriod));
  }
}
