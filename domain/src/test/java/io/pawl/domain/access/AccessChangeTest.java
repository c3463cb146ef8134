// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pawl.domain.access.Rule.Level;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class AccessChangeTest {

  @Test
  void principals_and_prefixes_are_limited_to_512_bytes() {
    String longest = "é".repeat(256);
    List<Function<String, AccessChange>> constructors =
        List.of(
            name -> new AccessChange.Allow(name, new Rule(Level.READ, "")),
            prefix -> new AccessChange.Allow("a", new Rule(Level.READ, prefix)),
            name -> new AccessChange.RemoveRules(name, ""),
            prefix -> new AccessChange.RemoveRules("a", prefix),
            AccessChange.Deny::new,
            AccessChange.Restore::new);

    for (Function<String, AccessChange> constructor : constructors) {
      assertThatNoException().isThrownBy(() -> constructor.apply(longest));
      assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(longest + "a"));
    }
  }
}
