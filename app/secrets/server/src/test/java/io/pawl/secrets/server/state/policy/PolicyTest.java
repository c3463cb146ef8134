// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The policies that Pawl generates from rules. */
class PolicyTest {
  private static final Rule RULE = Rule.of("secret/\"a\"", Capability.READ);

  @Test
  void the_source_holds_the_rules_and_the_display_name_of_the_owner() {
    Policy policy = Policy.ownedBy("app", Optional.of("oidc-dana"), List.of(RULE));

    assertThat(policy.source())
        .isEqualTo(
            """
            # display name: oidc-dana
            path "secret/\\"a\\"" { capabilities = ["read"] }
            """);
    assertThat(policy.ownerDisplayName()).contains("oidc-dana");
  }

  @Test
  void the_display_name_is_optional() {
    assertThat(Policy.ownedBy("app", Optional.empty(), List.of(RULE)).ownerDisplayName()).isEmpty();
    assertThat(Policy.ownedBy("app", Optional.empty(), List.of()).ownerDisplayName()).isEmpty();
  }

  @Test
  void rules_fit_up_to_the_limit() {
    assertThat(Policy.fits(Optional.empty(), Collections.nCopies(Policy.MAX_RULES, RULE))).isTrue();
    assertThat(Policy.fits(Optional.empty(), Collections.nCopies(Policy.MAX_RULES + 1, RULE)))
        .isFalse();
  }

  @Test
  void the_root_policy_cannot_be_given_rules() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Policy.of(PolicyName.ROOT, List.of(RULE)));
  }
}
