// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.app.harness.PawlJvm;
import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// For each result that the demo shows as safe, plants a bug that must make the demo fail.
final class DemoControlsTest {
  @TempDir Path directory;

  @Test
  @Tag("faults")
  void the_demo_fails_if_a_restarted_member_reuses_its_epoch() throws IOException {
    assertFails(CoreBugs.REUSED_EPOCH, "NONCE_REPEATED");
  }

  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet(
            "the registry accepts an old epoch",
            Patch.of("WriterRegistry", "new EpochRollback(row)", "new Replayed(row)"),
            "A restore leaked the password."),
        argumentSet(
            "the registry accepts a clone",
            CoreBugs.ACCEPTED_CLONE,
            "A clone leaked the password."),
        argumentSet(
            "the registry gives a slot away",
            Patch.of(
                "WriterRegistry",
                "new SlotCollision(row)",
                "new Inserted(WriterRow.first(registration))"),
            "Two writers share slot"),
        argumentSet(
            "a read returns the wrong content",
            Patch.of("Table", "plaintext.toArray()", "plaintext.suffix(1).toArray()"),
            "has the wrong content for the cave's password"),
        argumentSet(
            "each member stores a row of its own",
            Patch.of(
                "StoreApplier",
                "publish(machine.state());",
                """
                Bytes local = io.pawl.domain.machine.Rows.u64(hashCode());
                store.commit(Map.of(Bytes.utf8("!retired|none"), Optional.of(local)));
                publish(machine.state());
                """),
            "The members have different states"),
        argumentSet(
            "the scrub reads no page",
            Patch.of("Generation", "pages.scrub(pace);", ""),
            "The tampering was not detected."),
        argumentSet(
            "nothing is encrypted", CoreBugs.NO_ENCRYPTION, "A plaintext was written to disk."));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("controls")
  void the_demo_fails(Patch bug, String message) throws IOException {
    assertFails(bug, message);
  }

  private void assertFails(Patch bug, String message) throws IOException {
    List<String> demo = new ArrayList<>(PawlJvm.pawl(List.of(), List.of(bug.compile(directory))));
    demo.add("demo");

    Process process = new ProcessBuilder(demo).redirectErrorStream(true).start();

    assertThat(process.getInputStream()).asString(UTF_8).contains(message);
    assertThat(Deadline.join(process.onExit()).exitValue()).isNotZero();
  }
}
