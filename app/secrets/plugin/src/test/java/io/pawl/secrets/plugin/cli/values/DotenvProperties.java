// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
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
            Arbitraries.strings().withChars("aZ0_").ofMaxLength(3).map("a"::concat));
    return Arbitraries.maps(
            names, Arbitraries.oneOf(values(), Arbitraries.strings().excludeChars('\0')))
        .ofMaxSize(5);
  }

  @Property(tries = 1000)
  void a_written_file_is_read_back_exactly(@ForAll("variables") Map<String, String> variables) {
    assertThat(Dotenv.parse(Dotenv.format(variables))).containsExactlyEntriesOf(variables);
  }

  @Property(tries = 30)
  void a_shell_reads_the_same_value_and_runs_nothing(@ForAll("values") String value)
      throws IOException {
    String script = Dotenv.format(Map.of("A", value)) + "printf %s \"$A\"";

    assertThat(run("sh", "-c", script)).isEqualTo(value);
  }

  @Example
  void each_variable_of_bash_is_refused_or_only_stores_its_value() throws IOException {
    String value = "x[$(echo ran >&2)]";
    List<String> names =
        run("env", "-i", "bash", "--norc", "-c", "true; compgen -v").lines().toList();
    assertThat(names).contains("OPTIND");

    for (String name : names.stream().filter(VariableNames::isExportable).toList()) {
      String script = Dotenv.format(Map.of(name, value)) + "printf %s \"$" + name + '"';
      assertThat(run("bash", "-c", script)).as(name).isEqualTo(value);
    }
    for (String name : names.stream().filter(VariableNames::isAssignable).toList()) {
      String script = "export %s='%s'; exec /usr/bin/printenv %s".formatted(name, value, name);
      assertThat(run("bash", "-c", script)).as(name).isEqualTo(value + "\n");
    }
  }

  private static String run(String... command) throws IOException {
    Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(shell.getInputStream().readAllBytes(), UTF_8);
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
  void all_unsafe_names_are_reported_at_once_and_no_ordinary_one() {
    List<String> unsafe =
        List.of("A=1\nB", "api-key", "a.b", "1A", "OPTIND", "PROMPT_COMMAND", "PATH", "LD_PRELOAD");
    List<String> ordinary =
        List.of("AWS_S3_BUCKET", "HTTP_PORT", "UPLOAD_PATH", "GIT_SHA", "NODE_ENV", "USER", "env");

    assertThatThrownBy(
            () -> Dotenv.format(Maps.toMap(Iterables.concat(ordinary, unsafe), name -> "s3cret")))
        .hasMessageContaining(": '" + String.join("', '", unsafe) + "'.")
        .hasMessageNotContaining("s3cret");
  }
}
