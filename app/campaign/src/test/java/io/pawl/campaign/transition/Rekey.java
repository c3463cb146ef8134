// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.Thief;
import io.pawl.domain.key.Purpose;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;

/// Every key is replaced. Afterwards, a thief with the KEK must find only the new keys on each
/// disk.
public record Rekey(Testbed cluster) implements Transition {

  /// Leaves more than two keys, so that their number shows whether any old one remains.
  @Override
  public void prepare() {
    cluster.operator().rotate(Purpose.STORAGE);
  }

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofSeconds(3));
    cluster.operator().run("POST", "/keys/rekey", "");
  }

  @Override
  public void conclude() {
    for (Machine member : cluster.members()) {
      member.service().stop();
      try {
        Thief thief = new Thief(cluster.kek()).steal(member.data());
        assertThat(thief.dataKeys()).as("The data keys in the files of %s", member).hasSize(2);
      } catch (IOException | GeneralSecurityException e) {
        throw new AssertionError(e);
      }
      member.service().start();
      member.awaitReady();
    }
  }
}
