// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change to a principal's own policy that has yet to be proposed.
 *
 * @param rules all its rules afterward
 * @param tokens the number of valid tokens that it affects
 * @param refusal a value, because the success of an earlier attempt takes precedence over it
 */
record PolicyEdit(
    NamedPrincipal principal,
    List<Rule> rules,
    long tokens,
    List<String> warnings,
    Optional<Fault> refusal) {
  PolicyEdit withNotice(Optional<String> notice) {
    return new PolicyEdit(
        principal,
        rules,
        tokens,
        Stream.concat(notice.stream(), warnings.stream()).toList(),
        refusal);
  }

  /** An application keeps an empty policy, which may be the only record of its certificate. */
  Command command() {
    Fault.throwIfPresent(refusal);
    return rules.isEmpty() && !Principal.isAvailable(principal.name())
        ? new PolicyChange.Delete(PolicyName.ownedBy(principal.name()))
        : new PolicyChange.Put(Policy.ownedBy(principal.name(), principal.person(), rules));
  }
}
