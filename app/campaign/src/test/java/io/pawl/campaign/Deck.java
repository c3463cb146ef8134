// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/// Deals choices in random order without replacement, so that even a short run sees them all.
final class Deck<T> {
  private final List<T> choices;
  private final Random random;
  private final List<T> remaining = new ArrayList<>();

  Deck(List<T> choices, Random random) {
    this.choices = choices;
    this.random = random;
  }

  T draw() {
    return draw(choice -> true);
  }

  /// Draws the next choice that is allowed. At least one must be.
  T draw(Predicate<T> isAllowed) {
    if (remaining.stream().noneMatch(isAllowed)) {
      remaining.addAll(choices);
      Collections.shuffle(remaining, random);
    }
    T drawn = remaining.stream().filter(isAllowed).findFirst().orElseThrow();
    remaining.remove(drawn);
    return drawn;
  }
}
