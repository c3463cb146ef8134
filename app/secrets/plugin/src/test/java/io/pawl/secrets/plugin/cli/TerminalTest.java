// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.Shell;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real launcher on a pseudo-terminal, which util-linux's {@code script} provides. */
@Tag("clients")
final class TerminalTest {
  private static final String CTRL_C = "\3";
  private static final String CTRL_D = "\4";
  private static final String CTRL_Z = "\32";

  private static final String SESSION =
      """
      pawl() { HOME=$PWD .distribution/bin/pawl "$@" %s; }
      trap : INT
      settings=$(stty -g)
      %s
      echo "exit code $?"
      [ "$(stty -g)" = "$settings" ] && echo "settings restored"
      stty -icanon min 0 time 0
      echo "left for the shell: [$(cat)]"
      """;

  /**
   * Interrupts the JVM on the given call, and waits for its shutdown hook. The next call is slow,
   * to expose races.
   */
  private static final String INTERRUPTING_STTY =
      """
      #!/bin/sh
      exec 9<"$0" && flock --shared 9
      echo >>"$0.calls"
      case $(($(wc -l <"$0.calls") - %s)) in
        0) kill -INT $PPID; until grep -qs pawl-terminal /proc/$PPID/task/*/comm || ! kill -0 $PPID; do sleep 0.01; done ;;
        1) command -p stty "$@"; exec sleep 0.6 ;;
      esac
      command -p stty "$@"
      """;

  private static TestNode node;
  private static Shell shell;

  @BeforeAll
  static void startNode(@TempDir Path data, @TempDir Path home) throws IOException {
    node = new TestNode(data).start();
    shell = new Shell(home, Map.of("PAWL_ADDR", node.http().url()));
  }

  @AfterAll
  static void stopNode() throws IOException {
    node.close();
  }

  @Test
  void a_typed_value_is_hidden_and_stored_exactly_in_any_locale() throws IOException {
    String screen = type("LC_ALL=C pawl put secret/typed && pawl list secret/", " s3cret ë \r");

    assertThat(screen)
        .containsSubsequence("Value of secret/typed (hidden): \r\nstored", "VERSION", "exit code 0")
        .doesNotContain("s3cret");
    assertThat(node.http().get("/v1/values/typed").body()).isEqualTo(" s3cret ë ");
  }

  @Test
  void a_typed_field_is_hidden_although_the_output_is_redirected() throws IOException {
    String screen = type("pawl put secret/field password=- >result", "s3cret\r");

    assertThat(screen).contains("Value of password").doesNotContain("s3cret");
    assertThat(shell.home().resolve("result")).hasContent("stored: secret/field, version 1");
    assertThat(node.http().get("/v1/values/field").body()).isEqualTo("{\"password\":\"s3cret\"}");
  }

  @Test
  void a_typed_token_is_hidden_although_the_output_is_redirected() throws IOException {
    String token = node.http().createToken("alice").token();

    assertThat(type("pawl login token >/dev/null && rm -r .pawl-tokens", token + "\r"))
        .contains("exit code 0")
        .doesNotContain(token);
  }

  @Test
  void a_typed_value_is_hidden_although_standard_input_is_named_as_a_file() throws IOException {
    assertThat(type("pawl put secret/named --in /dev/stdin", "s3cret\r")).doesNotContain("s3cret");
    assertThat(node.http().get("/v1/values/named").body()).isEqualTo("s3cret");
  }

  /** After Enter, the third call of stty prepares for a paste, and the fourth restores echo. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void an_interrupt_just_after_enter_exits_cleanly(int call, @TempDir Path bin) throws IOException {
    Path stty = Files.writeString(bin.resolve("stty"), INTERRUPTING_STTY.formatted(call));
    Files.setPosixFilePermissions(stty, PosixFilePermissions.fromString("rwx------"));
    // flock waits for any stty that outlives the JVM.
    String command =
        "PATH=%s:$PATH pawl put secret/interrupted; flock %s true".formatted(bin, stty);

    assertThat(type(command, "s3cret\r")).doesNotContain("Exception", "stty sane");
    assertThat(node.http().get("/v1/values/interrupted").statusCode()).isEqualTo(404);
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of("exit code 130", "s3cret" + CTRL_C),
        Arguments.of("before you pressed Enter", "s3cret" + CTRL_D + CTRL_D),
        Arguments.of("control character", "s3cret" + CTRL_Z + "\r"),
        Arguments.of("several lines", "s3cret\rs3cret"),
        Arguments.of("too long", "s3cret".repeat(700) + "\r"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakes")
  void part_of_a_secret_is_neither_stored_nor_shown(String outcome, String keys)
      throws IOException {
    assertThat(type("pawl put secret/partial", keys)).contains(outcome).doesNotContain("s3cret");
    assertThat(node.http().get("/v1/values/partial").statusCode()).isEqualTo(404);
  }

  /**
   * Types at a command's prompt, checks that it leaves the terminal clean, and returns the screen.
   */
  private static String type(String command, String keys) throws IOException {
    Files.writeString(
        shell.home().resolve("session"), SESSION.formatted(Output.UNTIL_DEADLINE, command));
    // A build that runs in the background ignores SIGINT, and so would its children.
    try (Shell.Job job =
        shell.start("script -qc 'exec env --default-signal=INT bash session' /dev/null")) {
      Deadline.await(
          job::output, () -> job.output().contains("(hidden): ") || !job.process().isAlive());
      job.process().getOutputStream().write(keys.getBytes(UTF_8));
      job.process().getOutputStream().flush();
      Deadline.await(job::output, () -> !job.process().isAlive());

      assertThat(job.output()).contains("settings restored", "left for the shell: []");
      return job.output();
    }
  }
}
