// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.domain.key.DekId;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generates the domain's types. The pools are small, so that writers often collide. */
public final class CoreArbitraries {
  private CoreArbitraries() {}

  /** Registrations under one key that provoke all six outcomes of the writer registry. */
  public static Arbitrary<Registration> registrations(DekId key) {
    // The last two names hash to the same slot.
    Arbitrary<NodeId> writers =
        Arbitraries.of("gamma", "alpha", "beta-40308").map(name -> NodeId.of(new NodeName(name)));
    return Combinators.combine(
            writers,
            Arbitraries.integers().between(0, 3).map(LocalEpoch::new),
            Arbitraries.of(1, 2).map(number -> new Incarnation.Present(0, number)))
        .as((writer, epoch, incarnation) -> new Registration(key, writer, epoch, incarnation));
  }
}
