// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.access.Rule.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrantsTest {
  private static final Rule READ_APP = new Rule(Level.READ, "app/");
  private static final Rule WRITE_APP = new Rule(Level.WRITE, "app/");
  private static final Rule READ_APP_DB = new Rule(Level.READ, "app/db/");

  @Test
  void adding_a_rule_is_idempotent_and_does_not_lift_a_denial() {
    assertThat(Grants.DENIED.with(READ_APP).with(WRITE_APP).with(READ_APP))
        .isEqualTo(new Grants(true, List.of(READ_APP, WRITE_APP)));
  }

  @Test
  void removing_a_prefix_drops_its_rules_at_every_level_but_not_those_for_longer_prefixes() {
    Grants grants = new Grants(true, List.of(READ_APP, READ_APP_DB, WRITE_APP));

    assertThat(grants.without("app/")).isEqualTo(new Grants(true, List.of(READ_APP_DB)));
  }
}
