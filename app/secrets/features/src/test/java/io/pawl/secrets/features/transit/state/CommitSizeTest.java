// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A commit is held in memory, so its size must not depend on how much clients have stored. */
final class CommitSizeTest {
  /** The log batches proposals up to a weight of 1 MiB. */
  @Test
  void a_command_that_can_remove_all_versions_of_a_transit_key_has_an_entry_to_itself() {
    TransitName name = new TransitName(1, "key");

    assertThat(
            List.of(
                new TransitChange.Delete(name),
                new TransitChange.Configure(name, TransitKey.Update.trimTo(2))))
        .map(change -> new Proposal(new RequestId(0, 0, 0), change))
        .allMatch(proposal -> proposal.command().applyWeight() >= 1 << 20);
  }
}
