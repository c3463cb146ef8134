// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.OptionHints;
import io.pawl.core.Wordings;
import io.pawl.domain.fault.Advice;
import io.pawl.operator.OperatorWording;
import io.pawl.secrets.api.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that an operator can follow all advice on the command line. */
final class OperatorAdviceTest {
  private static final Pattern JAVA_METHOD = Pattern.compile("\\b[A-Z]\\w+\\.[a-z]\\w+");
  private static final Pattern COMMAND = Pattern.compile("`(pawl [^`]+)`");
  private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]*");

  private static final List<CommandSpec> RUNNABLE = runnable(Pawl.commandLine()).toList();

  @Test
  void no_advice_names_a_java_method() {

    assertThat(advice()).noneMatch(JAVA_METHOD.asPredicate());
  }

  @Test
  void errors_and_alerts_mention_only_commands_that_can_be_run() throws IOException {
    assertThat(shown().flatMap(text -> COMMAND.matcher(text).results()).map(it -> it.group(1)))
        .isNotEmpty()
        .allMatch(mention -> RUNNABLE.stream().anyMatch(command -> accepts(command, mention)));
  }

  @Test
  void errors_and_alerts_mention_only_options_that_exist() throws IOException {
    assertThat(shown().flatMap(OperatorAdviceTest::optionsIn))
        .isNotEmpty()
        .allMatch(option -> RUNNABLE.stream().anyMatch(it -> it.findOption(option) != null));
  }

  @ParameterizedTest
  @CsvSource({
    "--advertise-listen=0.0.0.0:7001, Set --advertise-listen and --advertise-http",
    "--scrub-interval=0s, --scrub-interval must be at least 1s",
    "--backup-dir=backups --backup-interval=0s, --backup-interval must be at least 1s"
  })
  void an_invalid_setting_is_reported_with_its_option(
      String options, String advice, @TempDir Path data) {
    String serve =
        "serve --node=n1 --listen=7001 --http=8001 --data=%s %s".formatted(data, options);

    assertThat(Output.of(serve.split(" ", -1)).err()).contains(advice);
  }

  /** Returns every remedy and every piece of advice as an operator sees it. */
  private static Stream<String> advice() {
    return Stream.concat(
        Problems.SENTINELS.with(CliError.values()).stream()
            .map(error -> OptionHints.append(error.remedy(), error)),
        Stream.of(Advice.values()).map(OperatorWording.INSTANCE::of));
  }

  private static Stream<String> shown() throws IOException {
    return Streams.concat(
        advice(),
        Stream.of(Advice.values()).map(Wordings.JAVA::of),
        Files.readAllLines(Path.of("../deploy/monitoring/alerts.yml")).stream());
  }

  private static boolean accepts(CommandSpec command, String mention) {
    return (mention + " ").startsWith(command.qualifiedName() + " ")
        && optionsIn(mention).allMatch(option -> command.findOption(option) != null);
  }

  private static Stream<String> optionsIn(String text) {
    return OPTION.matcher(text).results().map(MatchResult::group);
  }

  private static Stream<CommandSpec> runnable(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command.getCommandSpec())
        : command.getSubcommands().values().stream().flatMap(OperatorAdviceTest::runnable);
  }
}
