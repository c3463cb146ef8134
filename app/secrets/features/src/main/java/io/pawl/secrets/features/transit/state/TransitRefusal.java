// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import static io.pawl.domain.machine.RefusalCode.code;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.secrets.api.error.TransitError;

/** The refusals of changes to transit keys. */
public enum TransitRefusal implements RefusalCode {
  // Vault's clients look for the phrases that these start with.
  TRANSIT_KEY_UNKNOWN(code(120), TransitError.TRANSIT_KEY_UNKNOWN, "encryption key not found."),
  TRANSIT_DELETION_FORBIDDEN(
      code(121),
      CoreError.INPUT_MALFORMED,
      "deletion is not allowed for this key. Set deletion_allowed in its config first."),
  TRANSIT_VERSIONS_TRIMMED(
      code(122).withNumbers("oldest"),
      CoreError.INPUT_MALFORMED,
      "min_available_version cannot be lowered: the versions below {oldest} have been destroyed."),
  TRANSIT_VERSIONS_UNORDERED(
      code(123).withNumbers("available", "decryption", "encryption", "latest"),
      CoreError.INPUT_MALFORMED,
      "min_available_version ({available}), min_decryption_version ({decryption}), min_encryption_version ({encryption}) and"
          + " latest_version ({latest}) must be in ascending order. min_encryption_version may be 0 until the key is trimmed."),
  TRANSIT_KEYS_FULL(
      code(124).withNumbers("limit"),
      TransitError.TRANSIT_KEYS_FULL,
      "The mount's keys would exceed {limit} bytes.");

  private final Format format;

  TransitRefusal(Layout layout, Sentinel sentinel, String template) {
    this.format = new Format(layout, sentinel, template);
  }

  @Override
  public Format format() {
    return format;
  }
}
