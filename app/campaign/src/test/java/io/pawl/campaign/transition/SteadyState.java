// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import java.time.Duration;

/// No transition: the cluster only serves its clients.
public final class SteadyState implements Transition {

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofSeconds(2));
  }
}
