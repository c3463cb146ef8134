// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign.transition;

import io.pawl.domain.key.Purpose;
import io.pawl.secrets.plugin.campaign.check.UniqueNonces;
import io.pawl.secrets.plugin.campaign.cluster.Operator;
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
