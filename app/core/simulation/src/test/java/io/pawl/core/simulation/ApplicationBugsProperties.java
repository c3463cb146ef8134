// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import io.pawl.core.simulation.ApiKeys.Bug;
import io.pawl.core.simulation.ApiKeysCheck.Action;
import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** One property of an ordinary service finds each of its bugs, and passes without them. */
final class ApplicationBugsProperties {
  private static final int TRIES = 100;

  /** How the property's failure begins, for each bug. */
  private static final ImmutableMap<Bug, String> SYMPTOMS =
      ImmutableMap.of(
          Bug.SEPARATE_CHECK_WITH_FUTURES, "[Issued keys]",
          Bug.SEPARATE_CHECK_WITH_BLOCKING_CALLS, "[Issued keys]",
          Bug.AUTHORIZATION_FROM_A_STALE_READ, "[Authorizations after a revocation]",
          Bug.WATCH_AS_A_CHANGE_LOG, "[Cached usage]",
          Bug.RETRY_THAT_IS_NOT_IDEMPOTENT, "[Metered requests]");

  @Property(tries = 10, seed = "1")
  void the_correct_service_passes(@ForAll("scenarios") Scenario<Action> scenario) {
    new ApiKeysCheck(Bug.NONE).run(scenario);
  }

  @Provide
  Arbitrary<Scenario<Action>> scenarios() {
    return ApiKeysCheck.scenarios();
  }

  @Example
  @Tag("faults")
  void each_bug_is_found() {
    assertThat(SYMPTOMS.keySet()).allMatch(bug -> isFound(bug, 0));
  }

  @Example
  @Tag("long")
  void each_bug_is_found_for_19_of_20_seeds() {
    for (Bug bug : SYMPTOMS.keySet()) {
      assertThat(LongStream.range(0, 20).filter(seed -> !isFound(bug, seed)))
          .as("The seeds that miss %s", bug)
          .hasSizeLessThanOrEqualTo(1);
    }
  }

  private boolean isFound(Bug bug, long seed) {
    try {
      scenarios().generator(TRIES).stream(new Random(seed))
          .limit(TRIES)
          .forEach(scenario -> new ApiKeysCheck(bug).run(scenario.value()));
      return false;
    } catch (AssertionError failure) {
      assertThat(failure).hasMessageStartingWith(requireNonNull(SYMPTOMS.get(bug)));
      return true;
    }
  }
}
