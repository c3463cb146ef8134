// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import io.pawl.domain.key.DekId;

/**
 * What is known of one version of a value without opening it.
 *
 * @param number 1, 2, 3 and so on
 * @param revision the revision that stored it. It never repeats, even if the name is deleted with
 *     its history and stored again
 * @param storedAt the serving member's clock, in milliseconds since 1970
 * @param deletedAt when this version was deleted; 0 if it was not
 * @param destroyed whether its text is gone for good
 * @param key the key that its envelope is sealed under
 * @param length of the text, in bytes
 * @param type the media type that the caller gave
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

  /** Deletes, restores or destroys the text. What is destroyed cannot be restored. */
  ValueVersion marked(ValueChange.Mark.Kind mark, long at) {
    return switch (mark) {
      case DELETE -> deleted() ? this : with(at, false);
      case RESTORE -> with(0, destroyed);
      case DESTROY -> with(deletedAt, true);
    };
  }

  ValueVersion sealedUnder(DekId other) {
    return new ValueVersion(number, revision, storedAt, deletedAt, destroyed, other, length, type);
  }
}
