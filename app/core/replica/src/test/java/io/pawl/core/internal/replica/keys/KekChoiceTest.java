// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static io.pawl.core.internal.replica.TestStates.CLUSTER;
import static io.pawl.core.internal.replica.TestStates.KEK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.kek.KekReplacement;
import io.pawl.ports.testkit.InMemoryKek;
import org.junit.jupiter.api.Test;

final class KekChoiceTest {
  private static final Kek OTHER = new InMemoryKek(2);

  /// `KEK` wraps this ring, but under another id, as when a key service has a new URL.
  private final KeyRing ring =
      TestStates.newRing(KEK, 1).withKekHistory(KekHistory.startingWith(new KekId(7)));

  @Test
  void without_a_matching_id_the_kek_that_unwraps_the_ring_is_chosen_in_either_order() {
    assertThat(new KekChoice(new KekReplacement(KEK, OTHER), CLUSTER).wrapping(ring)).isSameAs(KEK);
    assertThat(new KekChoice(new KekReplacement(OTHER, KEK), CLUSTER).wrapping(ring)).isSameAs(KEK);
  }

  @Test
  void a_kek_that_does_not_unwrap_the_ring_is_never_chosen() {
    assertThatThrownBy(() -> new KekChoice(OTHER, CLUSTER).wrapping(ring))
        .hasMessageStartingWith("KEK_MISMATCH");
  }

  @Test
  void a_new_database_needs_a_single_kek_which_may_be_configured_twice() {
    assertThatNoException().isThrownBy(() -> KekChoice.requireSingle(new KekReplacement(KEK, KEK)));
    assertThatThrownBy(() -> KekChoice.requireSingle(new KekReplacement(OTHER, KEK)))
        .hasMessageStartingWith("KEKS_SWAPPED");
  }
}
