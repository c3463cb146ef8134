// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class PolicyNameTest {

  /** Names that an attacker might choose, to collide with another after escaping or parsing. */
  @Provide
  Arbitrary<String> principals() {
    return Arbitraries.of(
            "root",
            "default",
            "principal:",
            "a",
            "A",
            "~41",
            "~",
            "4",
            "$",
            "\\",
            " ",
            "/",
            "é",
            "\u0161",
            "😀")
        .list()
        .ofMinSize(1)
        .ofMaxSize(4)
        .map(parts -> String.join("", parts));
  }

  /** A function with an inverse is injective. */
  @Property(tries = 500)
  void no_two_principals_own_the_same_policy(@ForAll("principals") String principal) {
    assertThat(PolicyName.ownedBy(principal).owner()).isEqualTo(principal);
  }

  @Property
  void a_principal_never_owns_root_or_an_ordinary_policy(@ForAll("principals") String principal) {
    PolicyName owned = PolicyName.ownedBy(principal);

    assertThat(owned.isOwnedByPrincipal()).isTrue();
    assertThat(owned).isNotIn(PolicyName.ROOT, PolicyName.DEFAULT);
    assertThat(PolicyName.parse(owned.value())).isEqualTo(owned);
  }

  @Test
  void the_longest_principal_has_a_policy_even_if_every_byte_is_escaped() {
    String longest = "A".repeat(Principal.MAX_NAME_BYTES);

    assertThat(PolicyName.ownedBy(longest).owner()).isEqualTo(longest);
  }

  @Test
  void an_ordinary_name_is_case_insensitive_and_has_no_colon() {
    assertThat(PolicyName.parse(" Root ")).isEqualTo(PolicyName.ROOT);
    assertThat(PolicyName.parse("a".repeat(128)).isOwnedByPrincipal()).isFalse();
    for (String invalid : List.of("", "a".repeat(129), "a:b", "~41", "principal:a:b")) {
      assertThatIllegalArgumentException().isThrownBy(() -> PolicyName.parse(invalid));
    }
  }
}
