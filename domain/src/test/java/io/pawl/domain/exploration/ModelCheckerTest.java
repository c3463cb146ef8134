// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.exploration.Exploration.Report;
import io.pawl.domain.exploration.Protocol.Decision;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tlc2.TLC;

/// Runs TLC on the TLA+ models, and compares its results with those of [Exploration].
class ModelCheckerTest {
  private static final Pattern RESULT =
      Pattern.compile(
          "Error: Invariant \\w+ is violated|(?m)^State \\d+: |\\d+ states generated, \\d+"
              + " distinct states found, 0 states left|The depth of the complete.* is \\d+");

  @TempDir private Path workDirectory;

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"safe", "safe_collision", "safe_forgetting", "safe_restore"})
  void tlc_and_the_java_checker_find_the_same_number_of_states(String configuration) {
    Report report = explore(configuration);

    assertThat(check("WriterRegistry", configuration))
        .containsExactly(
            "%s states generated, %s distinct states found, 0 states left"
                .formatted(report.generated(), report.distinct()),
            "The depth of the complete state graph search is " + report.depth());
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(
      strings = {"gap_clone", "gap_apply", "gap_forgetting", "gap_restore", "limit_memory"})
  void tlc_and_the_java_checker_find_counterexamples_of_the_same_length(String configuration) {
    int steps = explore(configuration).violation().orElseThrow().steps().size();

    assertViolated("WriterRegistry", configuration, "NoNonceReuse", steps);
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "joining_gap_init, OneLeaderPerTerm, 2",
    "joining_gap_id, AcknowledgedIsNeverLost, 5",
    "joining_gap_replace, OneLeaderPerTerm, 8",
    "joining_gap_rollout, AcknowledgedIsOnAVolume, 41",
    "joining_limit_revert, OneLeaderPerTerm, 3"
  })
  void omitting_a_membership_rule_violates_an_invariant(
      String configuration, String invariant, int steps) {
    assertViolated("Joining", configuration, invariant, steps);
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"joining_safe, 34983", "joining_safe_grow, 16167", "joining_safe_rollout, 10378"})
  void with_all_rules_no_acknowledged_entry_is_lost(String configuration, int states) {
    assertThat(checkAllStates(configuration))
        .hasSize(2)
        .anyMatch(result -> result.contains(" " + states + " distinct states"));
  }

  /// These take minutes, and their result can change only with the specification.
  @ParameterizedTest
  @Tag("models")
  @ValueSource(strings = {"joining_safe_init", "joining_safe_writes"})
  void the_membership_invariants_hold_in_the_largest_models(String configuration) {
    assertThat(checkAllStates(configuration)).hasSize(2);
  }

  private void assertViolated(String module, String configuration, String invariant, int steps) {
    assertThat(check(module, configuration))
        .startsWith("Error: Invariant " + invariant + " is violated")
        .contains("State " + (steps + 1) + ": ")
        .doesNotContain("State " + (steps + 2) + ": ");
  }

  private static Report explore(String configuration) {
    return Exploration.of(Configuration.named(configuration), Decision.PRODUCTION);
  }

  /// A single worker finds the shortest counterexample, and a short run is faster without C2.
  private List<String> check(String module, String configuration) {
    return runTlc(module, configuration, "1", "-XX:TieredStopAtLevel=1");
  }

  /// For the large models, of which only the verdict matters.
  private List<String> checkAllStates(String configuration) {
    return runTlc("Joining", configuration, "auto", "-XX:TieredStopAtLevel=4");
  }

  /// Runs TLC and returns the parts of its output that state the result. It needs a separate
  /// process because it calls [System#exit].
  private List<String> runTlc(String module, String configuration, String workers, String jit) {
    Path log = workDirectory.resolve("tlc.log");
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            jit,
            "-Xmx1g",
            "-cp",
            jar().toString(),
            TLC.class.getName(),
            "-workers",
            workers,
            "-metadir",
            workDirectory.toString(),
            "-config",
            Configuration.DIRECTORY.resolve(configuration + ".cfg").toString(),
            Configuration.DIRECTORY.resolve(module + ".tla").toString());
    try {
      Process tlc =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        tlc.waitFor();
      } finally {
        tlc.destroyForcibly();
      }
      return RESULT
          .matcher(Files.readString(log))
          .results()
          .map(MatchResult::group)
          .collect(Collectors.toList());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("Cannot run TLC on " + configuration, e);
    }
  }

  private static Path jar() {
    try {
      return Path.of(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("Cannot locate the TLC jar.", e);
    }
  }
}
