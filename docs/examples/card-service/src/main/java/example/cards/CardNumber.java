// SPDX-License-Identifier: Apache-2.0
package example.cards;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// A card number that is safe to print. It has no validation, because it also decodes stored rows,
/// which may be older than the current rules.
record CardNumber(@JsonValue String digits) {
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  CardNumber {}

  String lastFour() {
    return digits.substring(digits.length() - 4);
  }

  @Override
  public String toString() {
    return "[card number]";
  }
}
