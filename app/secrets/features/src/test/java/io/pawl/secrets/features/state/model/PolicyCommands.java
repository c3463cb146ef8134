// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.machine.Command;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates changes to policies. */
final class PolicyCommands {
  private PolicyCommands() {}

  static Arbitrary<Template<Command>> changes() {
    Arbitrary<PolicyName> deletable = Arbitraries.of("app", "principal:alice").map(PolicyName::new);
    Arbitrary<PolicyName> names =
        frequencyOf(Tuple.of(3, deletable), Tuple.of(1, Arbitraries.just(PolicyName.DEFAULT)));
    Arbitrary<Rule> rules =
        combine(
                Arbitraries.of("*", "secret/+/é").map(PathPattern::new),
                Arbitraries.of(Capability.class).set())
            .as(Rule::new);
    Arbitrary<Command> puts =
        combine(names, Arbitraries.of("", "# source"), rules.list().ofMaxSize(2))
            .as(Policy::new)
            .map(PolicyChange.Put::new);
    Arbitrary<Command> deletions = deletable.map(PolicyChange.Delete::new);
    return frequencyOf(Tuple.of(2, puts), Tuple.of(1, deletions)).map(Template::constant);
  }
}
