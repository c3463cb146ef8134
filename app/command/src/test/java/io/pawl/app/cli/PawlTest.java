// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.domain.markdown.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The behavior that all commands share: help, options, error reporting and output failures.
final class PawlTest {
  private static Stream<CommandLine> withSubcommands(CommandLine commandLine) {
    return Stream.concat(
        Stream.of(commandLine),
        commandLine.getSubcommands().values().stream()
            .distinct()
            .flatMap(PawlTest::withSubcommands));
  }

  private static String example(CommandLine commandLine) {
    return String.join(" ", commandLine.getCommandSpec().usageMessage().footer());
  }

  /// Returns the rows that the table of commands in the reference must have, in order.
  private static Stream<String> referenceRows() {
    return withSubcommands(Pawl.commandLine())
        .skip(1)
        .filter(commandLine -> commandLine.getSubcommands().isEmpty())
        .map(commandLine ->
            "| `%s` | %s |\n"
                .formatted(
                    example(commandLine),
                    commandLine.getCommandSpec().usageMessage().description()[0]));
  }

  @Test
  void an_option_defaults_to_its_environment_variable(@TempDir Path home) {
    Shell shell = new Shell(home, Map.of("PAWL_ADDR", "http://127.0.0.1:1"));

    assertThat(shell.run("! pawl keys list --timeout 0.1")).startsWith("NO_LEADER: ");
  }

  @Test
  void the_reference_matches_the_help_of_every_command() {
    assertThat(Page.read(Path.of("docs/reference/cli.md")).text())
        .contains(referenceRows().collect(joining()));
  }

  @Test
  void a_connection_to_another_host_needs_tls_and_tls_needs_a_certificate() {
    assertThat(run("status --addr=http://n1.example.com:7211").err())
        .startsWith("TLS_REQUIRED: ")
        .contains("--tls-cert");
    assertThat(run("status --addr=https://n1.example.com:7211 --tls-ca=members-ca.pem").err())
        .contains("needs all of --tls-ca, --tls-cert and --tls-key");
  }

  @Test
  void the_help_and_the_version_need_no_option() {
    assertThat(Output.of()).isEqualTo(Output.of("--help"));
    assertThat(Output.of("version")).isEqualTo(Output.of("--version"));
  }

  @Test
  void an_argument_that_starts_with_an_at_sign_is_not_a_file(@TempDir Path directory)
      throws IOException {
    String name = "@" + Files.writeString(directory.resolve("token"), "s3cret");

    assertThat(Pawl.commandLine().parseArgs("inspect", "--", name).expandedArgs()).endsWith(name);
  }

  @Test
  void every_help_example_parses() {
    assertThat(withSubcommands(Pawl.commandLine()))
        .allSatisfy(commandLine -> {
          String example = example(commandLine).replaceAll(".*\\((.*)\\)", "$1");
          List<String> words = Splitter.on(' ').splitToList(example);
          String[] arguments = words.stream().skip(1).toArray(String[]::new);
          assertThat(Pawl.commandLine(arguments).parseArgs(arguments).errors()).isEmpty();
          assertThat(words).startsWith("pawl");
        });
  }

  /// picocli's default label is the field name, so renaming a field would change the help.
  @Test
  void every_argument_has_an_explicit_label() {
    assertThat(
            withSubcommands(Pawl.commandLine())
                .flatMap(commandLine -> commandLine.getCommandSpec().args().stream()))
        .filteredOn(argument -> argument.arity().max() > 0)
        .isNotEmpty()
        .noneMatch(argument -> argument.paramLabel().startsWith("<"));
  }

  @Test
  void a_noun_needs_a_verb_and_every_command_has_help() {
    for (CommandLine command : withSubcommands(Pawl.commandLine()).skip(1).toList()) {
      String name = command.getCommandSpec().qualifiedName().substring("pawl ".length());
      Set<String> verbs = command.getSubcommands().keySet();

      assertThat(run("help " + name).out()).startsWith("Usage: pawl " + name + " ");
      if (name.matches("[a-z]+s") && !Set.of("status", "certs").contains(name)) {
        assertThat(verbs).as("The verbs of %s", name).contains("list");
      }
      if (!verbs.isEmpty()) {
        assertThat(command.getCommandSpec().positionalParameters()).as(name).isEmpty();
        assertThat(List.of(run(name), run(name + " unknown")))
            .allSatisfy(output -> {
              assertThat(output.code()).isEqualTo(ExitCode.USAGE.code());
              assertThat(output.err()).contains("Available: " + String.join(", ", verbs));
            });
      }
    }
    assertThat(run("help backup status").code()).isEqualTo(ExitCode.USAGE.code());
  }

  private static Output run(String arguments) {
    return Output.of(arguments.split(" ", -1));
  }

  @Test
  void a_usage_error_states_the_problem_and_points_to_the_help() {
    assertThat(Output.of("lsit"))
        .isEqualTo(new Output(2, "", "Unmatched argument at index 0: 'lsit'. See pawl --help.\n"));
    assertThat(Output.of("keys", "list", "--jsn").err())
        .isEqualTo("Unknown option: '--jsn'. See pawl keys list --help.\n");
    assertThat(Output.of("kek").err())
        .isEqualTo(
            "Missing subcommand. Available: generate, check, status, replace. See pawl kek --help.\n");
  }

  @Test
  void the_demo_does_not_keep_its_files_in_an_existing_directory(@TempDir Path home) {
    Output output = Output.of("demo", "--keep", home.toString());

    assertThat(output.code()).isEqualTo(2);
    assertThat(output.err()).contains("Pass --keep a new name");
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void members_list_does_not_advise_running_itself() {
    Output output = Output.of("members", "list", "--addr=http://127.0.0.1:1", "--timeout=0.1");

    assertThat(output.code()).isEqualTo(10);
    assertThat(output.err())
        .contains("127.0.0.1:1", "start the members")
        .doesNotContain("members list");
  }

  @Test
  void an_error_prints_one_line_of_text_or_json_and_sets_the_exit_code() {
    String[] command = {"keys", "list", "--addr", "http://127.0.0.1:1", "--timeout", "0.1"};

    Output text = Output.of(command);
    assertThat(text.err()).startsWith("NO_LEADER: ").hasLineCount(1);
    assertThat(text.out()).isEmpty();

    Output json =
        Output.of(
            Stream.concat(Arrays.stream(command), Stream.of("--json")).toArray(String[]::new));
    assertThat(json.out()).startsWith("{\"schema\":\"pawl.error/1\",\"sentinel\":\"NO_LEADER\",");
    assertThat(json.err()).isEmpty();

    assertThat(List.of(text.code(), json.code())).containsOnly(ExitCode.NO_QUORUM.code());
  }

  @Test
  void a_failed_write_to_standard_output_aborts_the_command() {
    ByteArrayOutputStream err = new ByteArrayOutputStream();

    assertThat(Pawl.run(withFailingOutput("No space left on device", err), "--help"))
        .isEqualTo(ExitCode.UNKNOWN_OUTCOME.code());
    assertThat(err.toString(StandardCharsets.UTF_8))
        .startsWith("OUTPUT_FAILED: ")
        .contains("No space left on device");

    err.reset();
    assertThat(Pawl.run(withFailingOutput("Broken pipe", err), "--help"))
        .isEqualTo(ExitCode.CLOSED_PIPE.code());
    assertThat(err.size()).isZero();
  }

  private static Console withFailingOutput(String failure, OutputStream err) {
    OutputStream failing =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            throw new IOException(failure);
          }
        };
    return new Console(failing, err);
  }
}
