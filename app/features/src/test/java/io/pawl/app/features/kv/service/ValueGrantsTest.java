// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.app.api.Level;
import io.pawl.app.features.kv.state.KvMounts;
import io.pawl.app.server.state.policy.Acl;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.policy.Rule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValueGrantsTest {
  @ParameterizedTest
  @CsvSource({"READ, app/, true, false", "WRITE, app/, true, true", "WRITE, ap/, false, false"})
  void a_level_grants_access_below_its_prefix(
      Level level, String prefix, boolean reads, boolean writes) {
    List<Rule> rules = ValueGrants.rules(level, KvMounts.DEFAULT, prefix);
    Acl acl = new Acl(List.of(Policy.of(PolicyName.ownedBy("app"), rules)));

    assertThat(acl.permits("secret/data/app/db", Capability.READ)).isEqualTo(reads);
    assertThat(acl.permits("secret/data/app/db", Capability.CREATE)).isEqualTo(writes);
    assertThat(acl.permits("secret/data/app/db", Capability.UPDATE)).isEqualTo(writes);
  }

  @Test
  void a_prefix_cannot_contain_a_wildcard() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ValueGrants.rules(Level.READ, KvMounts.DEFAULT, "+/"));
  }
}
