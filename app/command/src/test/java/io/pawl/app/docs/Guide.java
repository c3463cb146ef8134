// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.domain.markdown.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The shell commands of a page, with the output that it documents. `docs/CONTRIBUTING.md`
/// describes the markup.
public record Guide(List<Step> steps) {
  private static final String END_OF_STEP = "--- end of step ---";

  /// Stops at the first failure. `wait` is exempt, as it reports how a killed job ended.
  private static final String PROLOGUE =
      """
      set -e -o pipefail
      wait() { builtin wait "$@" || true; }
      trap 'echo "Failed: $BASH_COMMAND" >&2' ERR
      trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT
      """;

  /// A block of commands, and lines that they must print in this order, among others.
  public record Step(String commands, String output) {
    void check(String actual) {
      String lines = output.lines().map(Step::pattern).collect(joining("$(?s:.*?)^", "(?m)^", "$"));
      assertThat(actual.lines().map(Step::collapseSpaces).collect(joining("\n")))
          .withFailMessage("%s%nprinted:%n%s%ninstead of:%n%s", commands, actual, output)
          .containsPattern(output.isEmpty() ? "" : lines);
    }

    private static String pattern(String line) {
      return Splitter.on("...")
          .splitToStream(collapseSpaces(line))
          .map(Pattern::quote)
          .collect(joining(".*"));
    }

    private static String collapseSpaces(String line) {
      return CharMatcher.whitespace().trimAndCollapseFrom(line, ' ');
    }
  }

  /// Reads a page, given its path from the root of the repository.
  public static Guide of(String page) {
    return of(Page.read(Path.of(page)));
  }

  static Guide of(Page page) {
    return new Guide(
        page.blocks().stream()
            .filter(Page.Block::isRunnable)
            .map(block -> new Step(block.code(), block.output()))
            .toList());
  }

  /// Runs the steps as one script, in a directory that has `docs/`, and checks their output.
  /// Background jobs are stopped afterward.
  public void run(Shell shell) throws IOException {
    runThen(shell, "");
  }

  /// Like [#run], followed by more commands in the same script. Returns their output.
  @CanIgnoreReturnValue
  public String runThen(Shell shell, String more) throws IOException {
    assertThat(steps).as("shell blocks").isNotEmpty();
    Path docs = Files.createSymbolicLink(shell.home().resolve("docs"), Page.ROOT.resolve("docs"));
    String script =
        steps.stream()
            .map(step -> step.commands() + "echo; echo '" + END_OF_STEP + "'\n")
            .collect(joining("", PROLOGUE, more));

    List<String> outputs;
    try {
      outputs = Splitter.on(END_OF_STEP).splitToList(shell.run(script));
    } finally {
      Files.delete(docs); // JUnit warns about links that lead out of a temporary directory.
    }

    assertThat(outputs).hasSize(steps.size() + 1);
    for (int i = 0; i < steps.size(); i++) {
      steps.get(i).check(outputs.get(i));
    }
    return outputs.get(steps.size());
  }
}
