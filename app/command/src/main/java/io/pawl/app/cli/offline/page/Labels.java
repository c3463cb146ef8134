// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.MARK;
import static io.pawl.app.cli.offline.page.Tag.P;
import static io.pawl.app.cli.offline.page.Tag.RECT;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.STRONG;
import static io.pawl.app.cli.offline.page.Tag.SVG;

import io.pawl.app.cli.offline.report.Bounded;
import java.util.Optional;

/// The small elements that look the same in every figure, such as the label of a key or a nonce.
/// Each says in words what it is, so that its color is never the only clue.
final class Labels {
  private Labels() {}

  /// @param purpose `raft` or `storage`
  static Element key(String purpose, long id) {
    return SPAN.styled("key " + purpose).add(purpose + " key " + id);
  }

  static Element raftKey(long id) {
    return key("raft", id);
  }

  static Element storageKey(long id) {
    return key("storage", id);
  }

  /// Shows the nonces from one counter to another. Counters are unsigned.
  static Element nonces(String slot, int epoch, long lowestCounter, long highestCounter) {
    String lowest = Long.toUnsignedString(lowestCounter);
    String highest = Long.toUnsignedString(highestCounter);
    return SPAN.styled("nonce")
        .add(SPAN.with(slot))
        .add(SPAN.with(String.valueOf(epoch)))
        .add(SPAN.with(lowest.equals(highest) ? lowest : lowest + "–" + highest));
  }

  /// Names a process by its node, or by its slot if the disk does not reveal the node's name.
  static Element process(Optional<String> name, String slot, int epoch) {
    return DIV.with(STRONG.with(name.orElse("slot " + slot))).add(", epoch " + epoch);
  }

  /// Lists names or paths from the disk.
  static Element names(Bounded<String> names) {
    Element list = SPAN.with();
    String separator = "";
    for (String name : names.items()) {
      list.add(separator).add(CODE.with(name));
      separator = ", ";
    }
    return names.omitted() == 0
        ? list
        : list.add(" and " + Words.number(names.omitted()) + " more");
  }

  /// Highlights a fact that was read with the KEK.
  static Element needsKek(String fact) {
    return MARK.with(fact);
  }

  static Element note(String remark) {
    return P.styled("note").add(remark);
  }

  /// Takes the place of a figure, and says why there is none.
  static Element absent(String reason) {
    return P.styled("absent").add(reason);
  }

  static Element damage(String description) {
    return DIV.styled("damage").add("✕ " + description);
  }

  /// Draws a horizontal bar, which fills its table cell if the value is the maximum.
  static Element bar(long value, long maximum) {
    return SVG.styled("bar")
        .add(
            RECT.with()
                .setFraction(Element.Attribute.WIDTH, (double) value / Math.max(1, maximum))
                .setFraction(Element.Attribute.HEIGHT, 1));
  }
}
