// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.Patch;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.DiskImage;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Makes a real node repeat its nonces, by rolling back its disk. */
@Execution(ExecutionMode.CONCURRENT)
final class CheckNoncesTest {
  private static final Pattern PRINTED_COMMAND = Pattern.compile("`pawl ([^`]+)`");

  private final Path directory;
  private final TestNode node;

  CheckNoncesTest(@TempDir Path directory) {
    this.directory = directory;
    this.node = new TestNode(directory);
    node.engine = "mvstore";
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void a_rolled_back_disk_repeats_the_nonces_of_values_and_of_log_entries() throws IOException {
    Path lost = writeAroundRollback();

    Output output = check(lost, node.data);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out())
        .containsPattern("count 1 \\(different salts\\)\n  value before, .*\n  value after, ")
        .containsPattern("\\(different salts\\)\n  entry \\d+ in .*\n  entry \\d+ in ")
        .contains("NONCE_REPEATED: ", "kept the keystreams apart")
        .doesNotContain("KEYSTREAM_REPEATED", TestCluster.SECRET);
    assertThat(check(lost).code()).isZero();
    assertThat(check(node.data).code()).isZero();
  }

  @Test
  void the_check_passes_once_its_advice_has_been_followed() throws IOException {
    Path lost = writeAroundRollback();
    List<MatchResult> commands =
        PRINTED_COMMAND.matcher(check(lost, node.data).out()).results().toList();
    assertThat(commands).isNotEmpty();

    node.start();
    try (PawlClient pawl = node.http().pawlClient()) {
      for (MatchResult command : commands) {
        Output output = Output.of((command.group(1) + " --addr " + node.http().url()).split(" "));
        assertThat(output.code()).as("%s", output).isZero();
        Deadline.await(() -> pawl.keys().leftToReencrypt() == 0);
      }
    }
    put("later");
    node.stop();

    assertThat(check(lost, node.data)).matches(output -> output.code() == 0);
  }

  @Test
  @Tag("faults")
  void a_repeated_keystream_is_reported_if_the_salt_fails_too() throws IOException {
    Patch constantSalt = Patch.of("Sealer", "salt(nonce, plaintext, context)", "new Salt(0, 0)");
    node.jvmOptions = List.of();
    node.overlay = List.of(constantSalt.compile(directory));

    Output output = check(writeAroundRollback(), node.data);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out())
        .contains("(same salt)", "KEYSTREAM_REPEATED: ")
        .doesNotContain("kept the keystreams apart");
  }

  /** Leaves the node stopped, and returns a copy of its directory from just before the rollback. */
  private Path writeAroundRollback() throws IOException {
    DiskImage image = DiskImage.of(node.start());
    put("before");
    node.stop();
    Path lost = directory.resolve("lost");
    TestDirectories.copy(node.data, lost);

    image.rollBack();
    put("after");
    node.stop();
    return lost;
  }

  private void put(String name) {
    assertThat(node.http().put(name, TestCluster.SECRET + name).statusCode()).isEqualTo(204);
  }

  private Output check(Path... paths) {
    Stream<String> command = Stream.of("check-nonces", "--kek", node.kek.toString());
    return Output.of(
        Stream.concat(command, Stream.of(paths).map(Path::toString)).toArray(String[]::new));
  }
}
