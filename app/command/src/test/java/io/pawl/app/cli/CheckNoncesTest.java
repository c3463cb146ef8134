// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.harness.Jvm;
import io.pawl.core.internal.replica.Patch;
import io.pawl.core.internal.replica.Programs;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Makes a real node repeat its nonces, by rolling back its disk.
@Execution(ExecutionMode.CONCURRENT)
final class CheckNoncesTest {
  private static final Pattern PRINTED_COMMAND = Pattern.compile("`pawl ([^`]+)`");

  private final Path directory;
  private final Path data;

  CheckNoncesTest(@TempDir Path directory) {
    this.directory = directory;
    this.data = LedgerNode.dataIn(directory);
  }

  @Test
  void a_rolled_back_disk_repeats_the_nonces_of_commits() throws IOException {
    Path lost = writeAroundRollback(this::put);

    Output output = check(lost, data);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out())
        .containsPattern(
            "count 1 \\(different salts\\)\n  entry \\d+ in .*/lost/.*\n  entry \\d+ in .*/data/")
        .contains("NONCE_REPEATED: ", "kept the keystreams apart")
        .doesNotContain("KEYSTREAM_REPEATED", LedgerNode.SECRET);
    assertThat(check(lost).code()).isZero();
    assertThat(check(data).code()).isZero();
  }

  @Test
  void the_check_passes_once_its_advice_has_been_followed() throws IOException {
    Path lost = writeAroundRollback(this::put);
    List<MatchResult> commands =
        PRINTED_COMMAND.matcher(check(lost, data).out()).results().toList();
    assertThat(commands).isNotEmpty();

    try (LedgerNode node = new LedgerNode(directory)) {
      commands.forEach(command -> node.run(command.group(1)));
      node.put("later");
    }

    assertThat(check(lost, data)).matches(output -> output.code() == 0);
  }

  @Test
  @Tag("faults")
  void a_repeated_keystream_is_reported_if_the_salt_fails_too() throws IOException {
    Patch constantSalt = Patch.of("Sealer", "salt(nonce, plaintext, context)", "new Salt(0, 0)");
    List<String> patched =
        Jvm.withOverlay(LedgerNode.class, List.of(), List.of(constantSalt.compile(directory)));

    Path lost =
        writeAroundRollback(key ->
            Programs.run(Stream.concat(patched.stream(), Stream.of(directory, key)).toArray()));
    Output output = check(lost, data);

    assertThat(output.code()).isEqualTo(14);
    assertThat(output.out())
        .contains("(same salt)", "KEYSTREAM_REPEATED: ")
        .doesNotContain("kept the keystreams apart");
  }

  /// Rolls the member's files back in place, which no node can detect, so it registers the same
  /// epochs again. Returns a copy of the data directory from just before the rollback.
  ///
  /// @param put starts the node, writes a key, and stops the node
  private Path writeAroundRollback(Consumer<String> put) throws IOException {
    new LedgerNode(directory).close();
    Path member = memberDirectory();
    Path image = directory.resolve("image");
    TestDirectories.copy(member, image);

    put.accept("before");
    Path lost = directory.resolve("lost");
    TestDirectories.copy(data, lost);

    TestDirectories.copy(image, member);
    put.accept("after");
    return lost;
  }

  private Path memberDirectory() throws IOException {
    try (DirectoryStream<Path> members = Files.newDirectoryStream(data, "n1-*")) {
      return members.iterator().next();
    }
  }

  private void put(String key) {
    try (LedgerNode node = new LedgerNode(directory)) {
      node.put(key);
    }
  }

  private Output check(Path... paths) {
    Stream<String> command =
        Stream.of("check-nonces", "--kek", LedgerNode.kekIn(directory).toString());
    return Output.of(
        Stream.concat(command, Stream.of(paths).map(Path::toString)).toArray(String[]::new));
  }
}
