// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.exploration.Exploration.Report;
import io.pawl.domain.exploration.Exploration.Violation;
import io.pawl.domain.exploration.Protocol.Decision;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.WriterRow;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExplorationTest {
  /// Several tests examine the same search, so its result is cached by configuration.
  private static final Map<String, Report> RESULTS = new ConcurrentHashMap<>();

  @ParameterizedTest
  @ValueSource(strings = {"safe", "safe_collision", "safe_forgetting", "safe_restore"})
  void no_interleaving_reuses_a_nonce(String configuration) throws IOException {
    Report report = explore(configuration);

    assertThat(report.violation()).isEmpty();
    assertThat(readme())
        .containsPattern(
            String.format(
                Locale.ROOT,
                "`%s`.* \\| %,d \\| %,d \\| %d \\|",
                configuration,
                report.distinct(),
                report.generated(),
                report.depth()));
  }

  /// Also checks that the README quotes the counterexample exactly.
  @ParameterizedTest
  @ValueSource(
      strings = {"gap_clone", "gap_apply", "gap_forgetting", "gap_restore", "limit_memory"})
  void removing_any_safeguard_leads_to_nonce_reuse(String configuration) throws IOException {
    Violation violation = explore(configuration).violation().orElseThrow();

    assertThat(violation.property()).isEqualTo("NoNonceReuse");
    assertThat(readme())
        .contains("[%1$s](%1$s.cfg)\n```text\n%2$s\n```".formatted(configuration, violation));
  }

  /// Guards against a vacuous pass, in which an action is never enabled.
  @Test
  void the_safe_configurations_cover_every_action_and_outcome() {
    TreeSet<String> steps = new TreeSet<>(explore("safe").steps());
    steps.addAll(explore("safe_collision").steps());
    steps.addAll(explore("safe_forgetting").steps());
    steps.addAll(explore("safe_restore").steps());

    assertThat(steps)
        .containsExactly(
            "Advanced",
            "Cloned",
            "Crash",
            "EpochRollback",
            "Inserted",
            "Open",
            "Replayed",
            "Restore",
            "Retired",
            "Revert",
            "SlotCollision",
            "Unanswered",
            "Write");
  }

  @Test
  void every_bug_planted_in_the_dispatch_is_caught() {
    assertCaught("safe", "NoNonceReuse", "Cloned", (stored, registration) -> stored);
    assertCaught("safe", "NoNonceReuse", "EpochRollback", (stored, registration) -> stored);
    assertCaught("safe", "OneHolderPerEpoch", "Cloned", ExplorationTest::overwritten);
    assertCaught("safe", "RowsOnlyAdvance", "Advanced", ExplorationTest::overwritten);
    assertCaught(
        "safe_collision", "HoldersOwnTheSlot", "SlotCollision", (stored, registration) -> stored);
  }

  /// Plants a bug that replaces one outcome with an acceptance of the given row, and asserts that
  /// the checker finds a violation.
  private static void assertCaught(
      String configuration,
      String property,
      String outcome,
      BiFunction<WriterRow, Registration, WriterRow> wrongRow) {
    Decision buggy =
        (stored, registration) -> {
          RegistrationOutcome correct = Decision.PRODUCTION.decide(stored, registration);
          return Protocol.name(correct).equals(outcome)
              ? new Advanced(wrongRow.apply(stored.orElseThrow(), registration))
              : correct;
        };
    Configuration only = Configuration.named(configuration).only(property);

    assertThat(Exploration.of(only, buggy).violation()).isPresent();
  }

  private static WriterRow overwritten(WriterRow stored, Registration registration) {
    return new WriterRow(
        registration.node(),
        registration.epoch(),
        registration.epoch(),
        registration.incarnation());
  }

  private static Report explore(String configuration) {
    return RESULTS.computeIfAbsent(
        configuration, name -> Exploration.of(Configuration.named(name), Decision.PRODUCTION));
  }

  private static String readme() throws IOException {
    return Files.readString(Configuration.DIRECTORY.resolve("README.md"));
  }
}
