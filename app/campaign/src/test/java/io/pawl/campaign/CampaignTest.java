// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import io.pawl.campaign.bank.BankApplication;
import java.util.EnumSet;
import java.util.Set;

/** Runs the fault campaign on the bank. */
final class CampaignTest extends CampaignContract {
  CampaignTest() {
    super(new BankApplication());
  }

  @Override
  protected Set<TransitionKind> expectedTransitions() {
    return EnumSet.complementOf(EnumSet.of(TransitionKind.ROTATION, TransitionKind.RESTORE));
  }
}
