// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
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

/** Runs the real campaign on a build with a planted bug, which the matching oracle must report. */
@EnabledOnOs(value = LINUX, disabledReason = "Needs namespaces and loop devices")
final class CampaignControlsTest {
  private static final String ONE_CRASH = "1,steady-state,kill";

  /** Makes the first fault strike at the start of its transition. {@code .ci/run} uses it too. */
  private static final int EARLY_FAULT_SEED = 10;

  @TempDir Path directory;

  /** A follower encrypts no log entries, so only the values that it stores give it away. */
  @Test
  @Tag("campaign")
  void the_campaign_fails_if_a_restarted_member_reuses_its_epoch() throws IOException {
    assertFails(CoreBugs.REUSED_EPOCH, "3,steady-state,kill,follower", "NONCE_REPEATED", directory);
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
            Patch.of("Execution", "it.log().readBarrier()", "completedFuture(true)"),
            "3,steady-state,partition,follower",
            "A violation of linearizability"),
        argumentSet(
            "a request throws",
            Patch.of("ValueReads", "Optional.of(plaintext)", "Optional.of(null)"),
            ONE_CRASH,
            "INTERNAL_ERROR"),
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
            Patch.of("CopyMarker", "equals(fingerprint)", "isEmpty()"),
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
            Patch.of("KeyLifecycle", "keks.awaitsRewrap(ring)", "false"),
            "1,kek-replacement,pause",
            "systemd does not restart it"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("controls")
  void the_campaign_fails(Patch bug, String scenario, String message) throws IOException {
    assertFails(bug, scenario, message, directory);
  }

  static Stream<Arguments> stalls() {
    return Stream.of(
        argumentSet(
            "the only member stays suspended",
            Patch.of("CopyMarker", "equals(fingerprint)", "isEmpty()"),
            ONE_CRASH,
            "acknowledges a write"),
        argumentSet(
            "a restarted member cannot encrypt under a transit key",
            Patch.of(
                "WriterSessions",
                "registerShared(key)",
                "(slotUnder(key).row().isEmpty() ? registerShared(key) : log.readBarrier())"),
            ONE_CRASH,
            "serves UniqueNonces"),
        argumentSet(
            "an interrupted snapshot transfer is never deleted",
            Patch.of(
                "SnapshotInbox",
                "MoreFiles.deleteRecursively(leftover, RecursiveDeleteOption.ALLOW_INSECURE);",
                "Files.move(leftover, root().resolve(\"old-\" + System.nanoTime()));"),
            "3,snapshot-transfer,kill,follower",
            "these files are deleted"));
  }

  /** These mostly wait for the deadline, so they run at the same time. */
  @ParameterizedTest
  @MethodSource("stalls")
  @Tag("controls")
  @Execution(ExecutionMode.CONCURRENT)
  void the_campaign_gives_up(Patch bug, String scenario, String message) throws IOException {
    assertFails(bug, scenario, message, directory);
  }

  /** The disks must slow down early, or the election may be over before they do. */
  @Test
  @Tag("controls")
  @Execution(ExecutionMode.CONCURRENT)
  void the_campaign_gives_up_if_candidates_do_not_wait_for_slow_voters() throws IOException {
    Patch bug = Patch.of("VoteTimeout", "nextExtensionMillis.set(extension);", "");

    assertFails(
        bug, EARLY_FAULT_SEED, "3,election,busy-disk,all", "Recovery.awaitElection", directory);
  }

  /** Asserts that one round of a scenario fails with a message. */
  static void assertFails(Patch bug, String scenario, String message, Path directory)
      throws IOException {
    assertFails(bug, 1, scenario, message, directory);
  }

  private static void assertFails(
      Patch bug, int seed, String scenario, String message, Path directory) throws IOException {
    // The startup cache is shared, and must not be rebuilt with a bug.
    List<String> options =
        List.of(
            "seed=" + seed, "cluster=1", "rounds=1", "scenario=" + scenario, "startup.cache=false");
    List<Path> overlay = List.of(bug.compile(directory));
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int exitCode =
        Sandbox.run(Campaign.class, overlay, options, new PrintStream(output, true, UTF_8));

    // The members' logs follow the failure, and could contain the message by chance.
    assertThat(output.toString(UTF_8).split("== State of", 2)[0])
        .containsSubsequence("FAILED: ", message);
    assertThat(exitCode).isOne();
  }
}
