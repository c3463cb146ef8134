// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;

/** Runs the fault campaign. docs/design/testing.md describes its options. */
@Tag("campaign")
@EnabledOnOs(value = LINUX, disabledReason = "Needs namespaces and loop devices")
final class CampaignTest {

  @Test
  void clusters_lose_nothing_and_recover_from_every_fault_without_an_operator() throws IOException {
    assertThat(Sandbox.run(Campaign.class, System.out))
        .as("The exit code of the campaign, whose output has the details")
        .isZero();
  }
}
