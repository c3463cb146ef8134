// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.junit.jupiter.api.condition.OS.LINUX;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.campaign.Controls;
import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants bugs that the campaign must catch on the secret store. */
@EnabledOnOs(value = LINUX, disabledReason = "Needs namespaces and loop devices")
final class SecretStoreControlsTest {
  private static final String ONE_CRASH = "1,steady-state,kill";

  /** Makes the first fault strike at the start of its transition. {@code .ci/run} uses it too. */
  private static final int EARLY_FAULT_SEED = 10;

  private final Controls controls;

  SecretStoreControlsTest(@TempDir Path directory) {
    controls = new Controls(new SecretStoreApplication(), directory);
  }

  /** A follower encrypts no log entries, so the check must find the nonces of the stored values. */
  @Test
  @Tag("campaign")
  void the_campaign_fails_if_two_values_have_the_same_nonce() throws IOException {
    controls.assertFails(CoreBugs.REUSED_EPOCH, "3,steady-state,kill,follower", "NONCE_REPEATED");
  }

  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet(
            "a retry is applied again",
            CoreBugs.NO_DEDUPLICATION,
            ONE_CRASH,
            "has applied more than once"),
        argumentSet(
            "a read returns the wrong content",
            Patch.of("ValueReads", "Optional.of(plaintext)", "Optional.of(plaintext.prefix(8))"),
            ONE_CRASH,
            "The content of"),
        argumentSet(
            "a read skips its barrier",
            Patch.of("Execution", "it.consensus().log().readBarrier()", "completedFuture(true)"),
            "3,steady-state,partition,follower",
            "A violation of linearizability"),
        argumentSet(
            "a request throws",
            Patch.of("ValueReads", "Optional.of(plaintext)", "Optional.of(null)"),
            ONE_CRASH,
            "INTERNAL_ERROR"),
        argumentSet(
            "a restarted member cannot encrypt under a transit key",
            Patch.of(
                "WriterSessions",
                "registerShared(key)",
                "(slotUnder(key).row().isEmpty() ? registerShared(key) : log.readBarrier())"),
            ONE_CRASH,
            "serves UniqueNonces"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("controls")
  void the_campaign_fails(Patch bug, String scenario, String message) throws IOException {
    controls.assertFails(bug, scenario, message);
  }

  /** The disks must slow down early, or the election may be over before they do. */
  @Test
  @Tag("controls")
  void the_campaign_gives_up_if_candidates_do_not_wait_for_slow_voters() throws IOException {
    Patch bug = Patch.of("SlowVotePatch", "nextExtensionMillis.set(extension);", "");

    controls.assertFails(
        bug, EARLY_FAULT_SEED, "3,election,busy-disk,all", "Recovery.awaitElection");
  }
}
