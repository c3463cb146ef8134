// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.Shell;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the commands for secrets prevent mistakes and explain their output. */
final class ValueCommandsTest {
  private static TestNode node;

  @BeforeAll
  static void startNode(@TempDir Path data) throws IOException {
    node = new TestNode(data).start();
  }

  @AfterAll
  static void stopNode() throws IOException {
    node.close();
  }

  @BeforeEach
  void storeSecret() {
    pawl("put secret/db password=s3cret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put secret/db                     | ''
          put secret/db --in /dev/null      | ''
          put secret/db --dotenv            | {}
          put secret/db password=-          | {"password":""}
          put secret/db password=@/dev/null | {"password":""}
          put secret/db password=           | {"password":""}
          patch secret/db password=-        | {"password":""}
          """)
  void empty_input_is_stored_only_on_request(String command, String stored) {
    Output refused = Output.of(onNode(command));

    assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(refused.err()).startsWith("INPUT_EMPTY: ").contains("--allow-empty");
    assertThat(pawl("get secret/db//password")).isEqualTo("s3cret");

    pawl(command + " --allow-empty");
    assertThat(pawl("get secret/db")).isEqualTo(stored);
  }

  @Test
  void a_newline_alone_counts_as_empty() {
    assertThat(Output.withInput("\n", onNode("put secret/db")).err()).startsWith("INPUT_EMPTY: ");
  }

  @Test
  void the_padding_of_a_bare_value_does_not_turn_it_into_a_field_name() {
    Output refused = Output.of(onNode("put secret/db aHVudGVyMg=="));

    assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(refused.err()).contains("without a field name").doesNotContain("aHVudGVyMg");
    assertThat(Output.of(onNode("put secret/db aHVudGU=")).err()).contains("lacks its field name");

    pawl("put secret/db password=aHVudGVyMg==");
    assertThat(pawl("get secret/db//password")).isEqualTo("aHVudGVyMg==");
  }

  @Test
  void an_input_file_may_be_a_pipe(@TempDir Path home) {
    new Shell(home).run("pawl " + String.join(" ", onNode("put secret/db --in <(printf piped)")));

    assertThat(pawl("get secret/db")).isEqualTo("piped");
  }

  @Test
  void a_dotenv_file_is_not_read_from_a_terminal() {
    Output output = Output.onTerminal(onNode("put secret/db --dotenv"));

    assertThat(output.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(output.err()).contains("--in FILE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "ls", "history"})
  void only_text_on_a_terminal_has_column_labels(String verb) {
    String command = verb + " secret/db";

    assertThat(Output.onTerminal(onNode(command)).out())
        .isEqualTo("VERSION    BYTES  MODIFIED              PATH\n" + pawl(command));
    assertThat(Output.onTerminal(onNode(command + " --json")).out()).startsWith("{");
    assertThat(Output.onTerminal(onNode(verb + " unmounted/db")).out()).isEmpty();
  }

  @Test
  void an_empty_list_has_no_column_labels() {
    Output output = Output.onTerminal(onNode("list secret/nothing/"));

    assertThat(output.code()).isZero();
    assertThat(output.out()).isEmpty();
  }

  @Test
  void reading_a_deleted_secret_mentions_undo() {
    pawl("delete secret/db");

    assertThat(Output.of(onNode("get secret/db")).err()).contains("`pawl undo`");
  }

  @CanIgnoreReturnValue
  private static String pawl(String command) {
    Output output = Output.of(onNode(command));
    assertThat(output.code()).as(output.err()).isZero();
    return output.out();
  }

  private static String[] onNode(String command) {
    return String.join(" ", command, "--addr", node.http().url(), Output.UNTIL_DEADLINE)
        .split(" ", -1);
  }
}
