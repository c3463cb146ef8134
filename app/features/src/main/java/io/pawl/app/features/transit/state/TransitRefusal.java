// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.transit.state;

import io.pawl.app.api.error.TransitError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The refusals of changes to transit keys. */
public enum TransitRefusal implements RefusalCode {
  // Vault's clients look for the phrases that these start with.
  TRANSIT_KEY_UNKNOWN(120, 0, 0, TransitError.TRANSIT_KEY_UNKNOWN, "encryption key not found."),
  TRANSIT_DELETION_FORBIDDEN(
      121,
      0,
      0,
      CoreError.INPUT_MALFORMED,
      "deletion is not allowed for this key. Set deletion_allowed in its config first."),
  TRANSIT_VERSIONS_TRIMMED(
      122,
      0,
      1,
      CoreError.INPUT_MALFORMED,
      "min_available_version cannot be lowered: the versions below %d have been destroyed."),
  TRANSIT_VERSIONS_UNORDERED(
      123,
      0,
      4,
      CoreError.INPUT_MALFORMED,
      "min_available_version (%d), min_decryption_version (%d), min_encryption_version (%d) and"
          + " latest_version (%d) must be in ascending order. min_encryption_version may be 0 until the key is trimmed."),
  TRANSIT_KEYS_FULL(
      124, 0, 1, TransitError.TRANSIT_KEYS_FULL, "The mount's keys would exceed %d bytes.");

  private final Format format;

  TransitRefusal(int code, int names, int numbers, Sentinel sentinel, String template) {
    this.format = new Format(code, names, numbers, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
