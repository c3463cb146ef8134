// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import com.google.common.collect.ImmutableList;
import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.Optional;

/// What a node does about an event.
///
/// @param effects are performed in order. If one fails, the rest are skipped
/// @param refusal the response to the request that is being handled, if that is refused
record Transition(NodeState next, List<Effect> effects, Optional<Fault> refusal) {

  static Transition to(NodeState next, Effect... effects) {
    return new Transition(next, List.of(effects), Optional.empty());
  }

  static Transition start(MemberIdentity self, Optional<Suspension> predecessor) {
    return to(new NodeState.Starting(self, predecessor), new Effect.Start(self));
  }

  /// Makes a new member the current one, and starts it.
  static Transition adopt(MemberIdentity member, Optional<Suspension> predecessor) {
    return start(member, predecessor).precededBy(new Effect.WriteManifest(member));
  }

  /// Returns this transition, with other effects before its own.
  Transition precededBy(Effect... earlier) {
    return new Transition(
        next, ImmutableList.<Effect>builder().add(earlier).addAll(effects).build(), refusal);
  }

  Transition refusing(Fault fault) {
    return new Transition(next, effects, Optional.of(fault));
  }
}
