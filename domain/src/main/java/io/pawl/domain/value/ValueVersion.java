// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import io.pawl.domain.key.DekId;

/**
 * The metadata of one version of a value.
 *
 * @param number counts from 1
 * @param revision the revision that stored it. Unlike the number, it never repeats, even if the
 *     value is purged and recreated
 * @param storedAt the serving member's clock, in Unix milliseconds
 * @param deletedAt when this version was deleted, or 0 if it was not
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
    boolean destroyed,
    DekId key,
    int length,
    String type) {

  public boolean deleted() {
    return destroyed || deletedAt != 0;
  }

  private ValueVersion with(long deletion, boolean isDestroyed) {
    return new ValueVersion(number, revision, storedAt, deletion, isDestroyed, key, length, type);
  }

  /** Deletes, restores or destroys this version. A destroyed version cannot be restored. */
  ValueVersion marked(ValueChange.Mark.Kind mark, long at) {
    return switch (mark) {
      case DELETE -> deleted() ? this : with(at, false);
      case RESTORE -> with(0, destroyed);
      case DESTROY -> with(deletedAt, true);
    };
  }

  ValueVersion encryptedUnder(DekId other) {
    return new ValueVersion(number, revision, storedAt, deletedAt, destroyed, other, length, type);
  }
}
