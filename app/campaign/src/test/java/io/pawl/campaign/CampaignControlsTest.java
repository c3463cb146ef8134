// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static org.junit.jupiter.api.condition.OS.LINUX;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Plants bugs for the checks of recovery, files and nonces.
@EnabledOnOs(value = LINUX, disabledReason = "Needs namespaces and loop devices")
final class CampaignControlsTest {
  private static final String ONE_CRASH = "1,steady-state,kill";

  /// A member that has run before takes its own directory for a copy.
  private static final Patch MISTAKEN_COPY =
      Patch.of(
          "DataDirectory",
          "!layout.marker(stored.id()).matches(stored.fingerprint())",
          "!logOf(stored).summarize().members().isEmpty()");

  private final Controls controls;

  CampaignControlsTest(@TempDir Path directory) {
    controls = new Controls(directory);
  }

  @Test
  @Tag("campaign")
  void the_campaign_fails_if_a_restarted_member_reuses_its_epoch() throws IOException {
    controls.assertFails(
        CoreBugs.REUSED_EPOCH, "3,steady-state,kill,follower", "A nonce was used twice");
  }

  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet(
            "nothing is encrypted", CoreBugs.NO_ENCRYPTION, ONE_CRASH, "Files with plaintext"),
        argumentSet(
            "a plaintext is logged",
            Patch.of(
                "Sealer",
                "return envelope;",
                "System.err.println(new String(plaintext)); return envelope;"),
            ONE_CRASH,
            "Files with plaintext"),
        argumentSet(
            "the scrub raises a false alarm",
            Patch.of(
                    "Scrubber",
                    "log.scrub(this::pace);",
                    "onFailure(io.pawl.domain.fault.LogError.LOG_DAMAGED.fault(\"\"));")
                .and(Patch.of("Scrubber", "onMemberFailure.accept(fault);", "")),
            ONE_CRASH,
            "False alarms of"),
        argumentSet(
            "a member takes its own directory for a copy",
            MISTAKEN_COPY,
            "3,steady-state,kill,follower",
            "The id of"),
        argumentSet(
            "an incomplete backup is published",
            Patch.of("BackupSeries", "in.transferTo(out);", "out.write(in.readNBytes(500));")
                .and(Patch.of("BackupSeries", "verifier.accept(partial);", ""))
                // The member must still recognize such a backup, or it would never prune it.
                .and(Patch.of("BackupSeries", "BYTES = 64 << 10", "BYTES = 500")),
            "1,backup,kill",
            "SNAPSHOT_MALFORMED"),
        argumentSet(
            "the keys stay under the old KEK",
            Patch.of("KekReplacer", "keks.awaitsRewrap(ring)", "false"),
            "1,kek-replacement,pause",
            "systemd does not restart it"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("controls")
  void the_campaign_fails(Patch bug, String scenario, String message) throws IOException {
    controls.assertFails(bug, scenario, message);
  }

  static Stream<Arguments> stalls() {
    return Stream.of(
        argumentSet(
            "the only member stays suspended", MISTAKEN_COPY, ONE_CRASH, "acknowledges a write"),
        argumentSet(
            "an interrupted snapshot transfer is never deleted",
            Patch.of(
                "SnapshotInbox",
                "MoreFiles.deleteRecursively(leftover, RecursiveDeleteOption.ALLOW_INSECURE);",
                "Files.move(leftover, root().resolve(\"old-\" + System.nanoTime()));"),
            "3,snapshot-transfer,kill,follower",
            "these files are deleted"));
  }

  /// These mostly wait for the deadline, so they run at the same time.
  @ParameterizedTest
  @MethodSource("stalls")
  @Tag("controls")
  @Execution(ExecutionMode.CONCURRENT)
  void the_campaign_gives_up(Patch bug, String scenario, String message) throws IOException {
    controls.assertFails(bug, scenario, message);
  }
}
