// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.transition.Transition;
import io.pawl.campaign.transition.Trigger;
import io.pawl.domain.key.Purpose;
import java.time.Duration;

/** The raft, transit and storage keys are rotated, and the leader re-encrypts all values. */
public record KeyRotation(Operator operator) implements Transition {

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofMillis(500));
    operator.rotate(Purpose.RAFT);
    operator.run("POST", UniqueNonces.KEY + "/rotate", "");
    operator.rotate(Purpose.STORAGE);
    operator.awaitReencryption();
  }
}
