// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.harness.Jvm;
import io.pawl.core.internal.replica.Patch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Plants bugs that the tests of sealed commits on real nodes must catch. Each runs in a JVM of its
/// own, because a second copy of the MVStore adapter would replace the first.
@SuppressWarnings("JUnitMethodInvoked") // A control runs another test on a planted bug.
final class SealedCommitControlsTest {
  /// A bug, the test that catches it, and a part of that test's failure.
  enum Bug {
    COPY_BEFORE_RETIRING(
        Patch.of("keys/Rekey", "destruction.erase(context);", "")
            .and(
                Patch.of(
                    "keys/Rekey",
                    "destruction.retire(old.getFirst()",
                    "destruction.erase(context); destruction.retire(old.getFirst()")),
        home -> new RekeyTest().no_file_holds_an_old_key_or_a_removed_row("mvstore", home),
        "The data keys in the files"),
    UNAUTHENTICATED_REQUEST_ID(
        Patch.of("SealedCommand", "id.writeTo(new ByteWriter())", "new ByteWriter()"),
        home -> new PeerWithoutKekTest().it_can_neither_forge_a_commit_nor_repeat_one(home),
        "The refusal of a commit under another request id"),
    UNSEALED_COMMIT_ADMITTED(
        Patch.of("RaftCipher", "if (isConfidential(proposal.command())) {", "if (false) {"),
        home -> new PeerWithoutKekTest().it_can_neither_forge_a_commit_nor_repeat_one(home),
        "The refusal of an unsealed commit"),
    PLAINTEXT_IN_THE_ENVELOPE(
        Patch.of(
                "SealedCommand",
                "Bytes.wrap(envelope)",
                "Bytes.wrap(envelope).prefix(Envelope.OVERHEAD).concat(command.encode())")
            .and(
                Patch.of(
                    "SealedCommand",
                    "Bytes.wrap(opener.open(envelope, contextOf(id)))",
                    "envelope.suffix(Envelope.OVERHEAD)")),
        home ->
            new PeerWithoutKekTest()
                .even_without_tls_it_sees_no_table_name_no_key_and_no_value(home),
        "The wiretaps that saw plaintext"),
    ROTATION_COUNTS_AS_A_CONFLICT(
        Patch.of(
            "TransactionCall",
            "refused.sentinel() == CoreError.TRANSACTION_CONFLICT",
            "refused.sentinel().isAnyOf(CoreError.TRANSACTION_CONFLICT, CoreError.KEY_REPLACED)"),
        home ->
            new RotationUnderLoadTest()
                .no_call_fails_takes_effect_twice_or_runs_its_function_again(home),
        "The runs of"),
    RETRY_AS_A_NEW_REQUEST(
        Patch.of("PendingRun", "if (sealed == null || !sealer.key().equals(key)) {", "if (true) {")
            .and(
                Patch.of(
                    "PendingRun",
                    "SealedCommand.seal(id,",
                    "SealedCommand.seal(new RequestId(id.seenRevision(), id.high(), System.nanoTime()),"))
            .and(
                Patch.of(
                    "call/Call",
                    "StateMachine.earlierResult(replica.state(), id)",
                    "java.util.Optional.<Result>empty()")),
        home ->
            new RotationUnderLoadTest()
                .no_call_fails_takes_effect_twice_or_runs_its_function_again(home),
        "The effects of"),
    LEADER_NEVER_STEPS_DOWN(
        Patch.of("LocalLeader", "recordIfKeyIsMissing(proposal.command());", ""),
        home ->
            new LeaderWithoutKeyTest()
                .writes_resume_under_another_leader(LeaderWithoutKeyTest.Outage.HANGS, home),
        "A write under the new key");

    @SuppressWarnings("ImmutableEnumChecker") // A patch is immutable.
    private final Patch patch;

    @SuppressWarnings("ImmutableEnumChecker") // The tests capture nothing.
    private final ThrowingConsumer<Path> test;

    private final String failure;

    Bug(Patch patch, ThrowingConsumer<Path> test, String failure) {
      this.patch = patch;
      this.test = test;
      this.failure = failure;
    }

    /// Runs a bug's test. The arguments are the bug's name and an empty directory.
    public static void main(String[] arguments) throws Throwable {
      valueOf(arguments[0]).test.accept(Path.of(arguments[1]));
    }
  }

  /// Slow, because one test fails only when its deadline expires.
  @Tag("controls")
  @ParameterizedTest
  @EnumSource
  void the_test_catches_its_bug(Bug bug, @TempDir Path directory)
      throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    List<String> command =
        new ArrayList<>(
            Jvm.withOverlay(Bug.class, List.of(), List.of(bug.patch.compile(directory))));
    command.addAll(
        List.of(bug.name(), Files.createDirectory(directory.resolve("home")).toString()));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor()).isNotZero();
      assertThat(output).content().contains(bug.failure);
    } finally {
      process.destroyForcibly();
    }
  }
}
