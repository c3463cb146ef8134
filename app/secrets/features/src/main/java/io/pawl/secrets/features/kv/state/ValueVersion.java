// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.domain.registry.DekId;
import io.pawl.secrets.server.state.mount.ValueSettings;

/**
 * The metadata of one version of a value.
 *
 * @param number counts from 1
 * @param revision the revision that stored it. Unlike the number, it never repeats, even if the
 *     value is purged and recreated
 * @param storedAt the serving member's clock, in Unix milliseconds
 * @param deletedAt when this version was deleted, or 0 if it was not
 * @param expiresAt when it will count as deleted, or 0 if it will not. See {@link
 *     ValueHistory#asOf}
 * @param destroyed whether its ciphertext has been removed permanently
 * @param key the key that it is encrypted under
 * @param length the plaintext length, in bytes
 * @param type the media type that the client supplied
 */
public record ValueVersion(
    long number,
    long revision,
    long storedAt,
    long deletedAt,
    long expiresAt,
    boolean destroyed,
    DekId key,
    int length,
    String type) {

  public boolean deleted() {
    return destroyed || deletedAt != 0;
  }

  private ValueVersion with(long deletion, long expiry, boolean isDestroyed) {
    return new ValueVersion(
        number, revision, storedAt, deletion, expiry, isDestroyed, key, length, type);
  }

  boolean hasExpiredAt(long now) {
    return expiresAt != 0 && expiresAt <= now;
  }

  ValueVersion asOf(long now) {
    return hasExpiredAt(now) ? with(expiresAt, 0, destroyed) : this;
  }

  /** Deletes, restores or destroys this version. A destroyed version cannot be restored. */
  ValueVersion marked(MarkKind mark, long at, ValueSettings settings) {
    return switch (mark) {
      case DELETE -> deleted() ? this : with(at, 0, false);
      case RESTORE -> destroyed ? this : with(0, settings.expiry(at), false);
      case DESTROY -> with(deletedAt, 0, true);
    };
  }

  ValueVersion encryptedUnder(DekId other) {
    return new ValueVersion(
        number, revision, storedAt, deletedAt, expiresAt, destroyed, other, length, type);
  }
}
