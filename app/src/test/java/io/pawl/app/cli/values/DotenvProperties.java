// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class DotenvProperties {
  private static final String SYNTAX = "'\"\\$`(){}#= \t\r\nnrt";

  @Provide
  Arbitrary<String> values() {
    return Arbitraries.strings().withChars(SYNTAX).ofMaxLength(12);
  }

  @Provide
  Arbitrary<Map<String, String>> variables() {
    Arbitrary<String> names =
        Arbitraries.oneOf(
            Arbitraries.just("export"),
            Arbitraries.strings().withChars("aZ0_.-").ofMinLength(1).ofMaxLength(4));
    return Arbitraries.maps(names, Arbitraries.oneOf(values(), Arbitraries.strings())).ofMaxSize(5);
  }

  @Property(tries = 1000)
  void a_written_file_is_read_back_exactly(@ForAll("variables") Map<String, String> variables) {
    assertThat(Dotenv.parse(Dotenv.format(variables))).containsExactlyEntriesOf(variables);
  }

  @Property(tries = 30)
  void a_shell_reads_the_same_value_and_runs_nothing(@ForAll("values") String value)
      throws IOException {
    String script = Dotenv.format(Map.of("A", value)) + "printf %s \"$A\"";
    Process shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(value);
  }

  @Example
  void a_long_value_does_not_exhaust_the_stack() {
    Map<String, String> variables = Map.of("A", "'\"".repeat(100_000));

    assertThat(Dotenv.parse("#\n".repeat(100_000) + Dotenv.format(variables))).isEqualTo(variables);
  }

  @Example
  void the_common_syntax_is_accepted() {
    String file =
        """
        # A comment
        export PLAIN = a=b#c # and another\r
        EMPTY=
        DOUBLE="a\\n\\"$b\\" \\d" # comment
        SINGLE='a\\n
        b'\
        """;

    assertThat(Dotenv.parse("\uFEFF" + file))
        .containsExactly(
            entry("PLAIN", "a=b#c"),
            entry("EMPTY", ""),
            entry("DOUBLE", "a\n\"$b\" \\d"),
            entry("SINGLE", "a\\n\nb"));
  }

  @Example
  void a_malformed_line_is_located_but_not_quoted() {
    for (String line : List.of("s3cret", "B='s3cret", "B=\"s3cret\"x", "=s3cret", "A=s3cret")) {
      assertThatThrownBy(() -> Dotenv.parse("A=1\n" + line + "\n"))
          .hasMessageContaining("Line 2 ")
          .hasMessageNotContaining("s3cret");
    }
  }

  @Example
  void the_name_of_a_field_cannot_inject_a_line() {
    assertThatThrownBy(() -> Dotenv.format(Map.of("A=1\nB", "")))
        .hasMessageStartingWith("INPUT_MALFORMED");
  }
}
