// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.campaign.CampaignContract;
import io.pawl.campaign.TransitionKind;
import java.util.EnumSet;
import java.util.Set;

/** Runs the fault campaign on the secret store. */
final class SecretStoreCampaignTest extends CampaignContract {
  SecretStoreCampaignTest() {
    super(new SecretStoreApplication());
  }

  @Override
  protected Set<TransitionKind> expectedTransitions() {
    return EnumSet.allOf(TransitionKind.class);
  }
}
