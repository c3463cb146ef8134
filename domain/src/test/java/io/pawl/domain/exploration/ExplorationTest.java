// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.exploration.Exploration.Findings;
import io.pawl.domain.exploration.Exploration.Violation;
import io.pawl.domain.exploration.Protocol.Decision;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome;
import io.pawl.domain.writer.RegistrationOutcome.Advanced;
import io.pawl.domain.writer.WriterRow;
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
  /** Several tests examine the same search, so its result is cached by configuration. */
  private static final Map<String, Findings> RESULTS = new ConcurrentHashMap<>();

  @ParameterizedTest
  @ValueSource(strings = {"safe", "safe_collision", "safe_forgetting"})
  void no_interleaving_reuses_a_nonce(String configuration) throws IOException {
    Findings findings = explore(configuration);

    assertThat(findings.violation()).isEmpty();
    assertThat(page())
        .containsPattern(
            String.format(
                Locale.ROOT,
                "`%s`.* \\| %,d \\| %,d \\| %d \\|",
                configuration,
                findings.distinct(),
                findings.generated(),
                findings.depth()));
  }

  /** Also checks that the README quotes the counterexample exactly. */
  @ParameterizedTest
  @ValueSource(strings = {"gap_clone", "gap_apply", "gap_forgetting", "limit_memory"})
  void removing_any_safeguard_leads_to_nonce_reuse(String configuration) throws IOException {
    Violation violation = explore(configuration).violation().orElseThrow();

    assertThat(violation.claim()).isEqualTo("NoNonceReuse");
    assertThat(page())
        .contains("[%1$s](%1$s.cfg)\n```text\n%2$s\n```".formatted(configuration, violation));
  }

  /** Guards against a vacuous pass, in which an action is never enabled. */
  @Test
  void the_safe_configurations_cover_every_action_and_outcome() {
    TreeSet<String> steps = new TreeSet<>(explore("safe").steps());
    steps.addAll(explore("safe_collision").steps());
    steps.addAll(explore("safe_forgetting").steps());

    assertThat(steps)
        .containsExactly(
            "Advanced",
            "Cloned",
            "Crash",
            "EpochRollback",
            "Inserted",
            "Open",
            "Replayed",
            "Revert",
            "SlotCollision",
            "Unanswered",
            "Write");
  }

  @Test
  void every_bug_planted_in_the_dispatch_is_caught() {
    assertFound("safe", "NoNonceReuse", "Cloned", (held, next) -> held);
    assertFound("safe", "NoNonceReuse", "EpochRollback", (held, next) -> held);
    assertFound("safe", "OneHolderPerEpoch", "Cloned", ExplorationTest::renewed);
    assertFound("safe", "RowsOnlyAdvance", "Advanced", ExplorationTest::renewed);
    assertFound("safe_collision", "HoldersOwnTheSlot", "SlotCollision", (held, next) -> held);
  }

  /**
   * Plants a bug that replaces one outcome with an acceptance of the given row, and asserts that
   * the checker finds a violation.
   */
  private static void assertFound(
      String configuration,
      String claim,
      String answer,
      BiFunction<WriterRow, Registration, WriterRow> stored) {
    Decision wrong =
        (held, next) -> {
          RegistrationOutcome right = Decision.PRODUCTION.decide(held, next);
          return Protocol.name(right).equals(answer)
              ? new Advanced(stored.apply(held.orElseThrow(), next))
              : right;
        };
    Configuration only = Configuration.named(configuration).only(claim);

    assertThat(Exploration.of(only, wrong).violation()).isPresent();
  }

  private static WriterRow renewed(WriterRow held, Registration next) {
    return new WriterRow(next.node(), next.epoch(), next.epoch(), next.incarnation());
  }

  private static Findings explore(String configuration) {
    return RESULTS.computeIfAbsent(
        configuration, name -> Exploration.of(Configuration.named(name), Decision.PRODUCTION));
  }

  private static String page() throws IOException {
    return Files.readString(Configuration.FOLDER.resolve("README.md"));
  }
}
