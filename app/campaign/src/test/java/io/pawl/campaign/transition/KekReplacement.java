// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import io.pawl.campaign.cluster.Testbed;
import java.time.Duration;

/// The KEK is replaced. The faults strike while the keys are being rewrapped or replaced, or the
/// members' files rewritten. Afterwards, every member must start without the old KEK.
public record KekReplacement(Testbed cluster) implements Transition {

  @Override
  public void prepare() {
    cluster.addKek();
    cluster.restartInTurn();
  }

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofSeconds(3));
    cluster.operator().run("POST", "/keys/replace-kek", "");
  }

  @Override
  public void conclude() {
    cluster.removeOldKek();
    cluster.restartInTurn();
  }
}
