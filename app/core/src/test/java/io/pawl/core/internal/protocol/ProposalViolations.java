// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import io.pawl.core.Node;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import java.util.function.Function;

/** Each method proposes without a guard in one way, from code that the secret store calls. */
public interface ProposalViolations {
  default Object proposes(Replica replica, Proposal proposal) {
    return replica.consensus().propose(proposal);
  }

  default Object proposesItsOwn(Replica replica, Command command) {
    return replica.consensus().proposeOwn(command);
  }

  default Function<Proposal, ?> leaksTheLog(Replica replica) {
    return replica.consensus().log()::propose;
  }

  default Object borrowsAFunction(Replica replica, Command command) {
    return replica.keys().erasure().propose().apply(command);
  }

  default Object usesTheApi(Node node) {
    return node.database();
  }
}
