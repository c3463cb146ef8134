// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.Quantiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;

/// One property of an ordinary service finds each of its bugs, and passes without them.
final class ApplicationBugsProperties {
  private static final int TRIES = 100;
  private static final Duration HOUR = Duration.ofHours(1);

  private static final List<Case<?>> CASES =
      List.of(
          Case.of(ApiKeys.Bug.SEPARATE_CHECK_WITH_FUTURES, "[Issued keys]"),
          Case.of(ApiKeys.Bug.SEPARATE_CHECK_WITH_BLOCKING_CALLS, "[Issued keys]"),
          Case.of(
              ApiKeys.Bug.AUTHORIZATION_FROM_A_STALE_READ, "[Authorizations after a revocation]"),
          Case.of(ApiKeys.Bug.WATCH_AS_A_CHANGE_LOG, "[Cached usage]"),
          Case.of(ApiKeys.Bug.RETRY_THAT_IS_NOT_IDEMPOTENT, "[Metered requests]"),
          Case.of(TokenVault.Bug.INPUT_CONSUMED_IN_A_FUNCTION, HOUR, "[Imported rows]"),
          Case.of(TokenVault.Bug.COUNTER_OUTSIDE_THE_DATABASE, HOUR, "[Billed tokens]"),
          Case.of(
              TokenVault.Bug.CACHE_IGNORES_THE_EXPIRY, Duration.ofMinutes(45), "[Accepted tokens]"),
          Case.of(
              TokenVault.Bug.CACHE_IGNORES_THE_EXPIRY, Duration.ofDays(30), "[Accepted tokens]"),
          Case.of(TokenVault.Bug.EXPIRY_ROUNDED_UP_TO_A_MINUTE, HOUR, "[Accepted tokens]"),
          new Case<>(
              "PriceList",
              PriceList.scenarios(),
              it -> PriceList.check(it, true),
              "[Cached prices]"),
          new Case<>(
              "Sessions",
              Sessions.scenarios(),
              it -> Sessions.check(it, true),
              "[Cached sessions]"),
          new Case<>("Likes", Likes.scenarios(), it -> Likes.check(it, true), "[Shown likes]"));

  /// A service with one bug, and its property.
  ///
  /// @param symptom how the property's failure begins
  private record Case<A>(
      String name,
      Arbitrary<Scenario<A>> scenarios,
      Consumer<Scenario<A>> property,
      String symptom) {
    static Case<ApiKeysCheck.Action> of(ApiKeys.Bug bug, String symptom) {
      return new Case<>(
          bug.name(), ApiKeysCheck.scenarios(), it -> new ApiKeysCheck(bug).run(it), symptom);
    }

    static Case<TokenVaultCheck.Action> of(TokenVault.Bug bug, Duration lifetime, String symptom) {
      return new Case<>(
          bug + " " + lifetime,
          TokenVaultCheck.scenarios(),
          it -> new TokenVaultCheck(bug, lifetime).run(it),
          symptom);
    }

    Optional<Shrinkable<Scenario<A>>> search(long seed) {
      return scenarios.generator(TRIES).stream(new Random(seed))
          .limit(TRIES)
          .filter(this::fails)
          .findFirst();
    }

    /// Takes the first smaller scenario that fails until there is none, as jqwik does.
    Scenario<A> searchAndShrink(long seed) {
      Shrinkable<Scenario<A>> smallest = search(seed).orElseThrow();
      for (var next = smaller(smallest); next.isPresent(); next = smaller(smallest)) {
        smallest = next.get();
      }
      return smallest.value();
    }

    private Optional<Shrinkable<Scenario<A>>> smaller(Shrinkable<Scenario<A>> failing) {
      return failing
          .shrink()
          .filter(it -> it.distance().compareTo(failing.distance()) < 0)
          .filter(this::fails)
          .findFirst();
    }

    private boolean fails(Shrinkable<Scenario<A>> scenario) {
      try {
        property.accept(scenario.value());
        return false;
      } catch (AssertionError failure) {
        assertThat(failure).hasMessageStartingWith(symptom);
        return true;
      }
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @Property(tries = 10, seed = "1")
  void the_correct_service_passes(@ForAll("keyScenarios") Scenario<ApiKeysCheck.Action> scenario) {
    new ApiKeysCheck(ApiKeys.Bug.NONE).run(scenario);
  }

  @Property(tries = 10, seed = "1")
  void the_correct_vault_passes(
      @ForAll("vaultScenarios") Scenario<TokenVaultCheck.Action> scenario) {
    new TokenVaultCheck(TokenVault.Bug.NONE, HOUR).run(scenario);
  }

  @Property(tries = 300)
  @Tag("long")
  void the_correct_vault_passes_many_more_scenarios(
      @ForAll("vaultScenarios") Scenario<TokenVaultCheck.Action> scenario) {
    new TokenVaultCheck(TokenVault.Bug.NONE, HOUR).run(scenario);
  }

  @Example
  void the_correct_caches_pass() {
    checkCorrectCaches(3);
  }

  @Example
  @Tag("long")
  void the_correct_caches_pass_many_more_scenarios() {
    checkCorrectCaches(TRIES);
  }

  /// Takes only the scenarios that pause callers, in which the versions with a bug often fail.
  private static void checkCorrectCaches(int tries) {
    withPauses(PriceList.scenarios(), tries).forEach(it -> PriceList.check(it, false));
    withPauses(Sessions.scenarios(), tries).forEach(it -> Sessions.check(it, false));
    withPauses(Likes.scenarios(), tries).forEach(it -> Likes.check(it, false));
  }

  private static <A> Stream<Scenario<A>> withPauses(Arbitrary<Scenario<A>> scenarios, int tries) {
    return scenarios.generator(TRIES).stream(new Random(1))
        .map(Shrinkable::value)
        .filter(it -> new Seed(it.seed()).pausesCallers())
        .limit(tries);
  }

  @Provide
  Arbitrary<Scenario<ApiKeysCheck.Action>> keyScenarios() {
    return ApiKeysCheck.scenarios();
  }

  @Provide
  Arbitrary<Scenario<TokenVaultCheck.Action>> vaultScenarios() {
    return TokenVaultCheck.scenarios();
  }

  @Example
  @Tag("faults")
  void each_bug_is_found() {
    assertThat(CASES).allMatch(bug -> bug.search(0).isPresent());
  }

  @Example
  @Tag("long")
  void each_bug_is_found_for_19_of_20_seeds() {
    for (Case<?> bug : CASES) {
      assertThat(LongStream.range(0, 20).filter(seed -> bug.search(seed).isEmpty()))
          .as("The seeds that miss %s", bug)
          .hasSizeLessThanOrEqualTo(1);
    }
  }

  @Example
  @Tag("long")
  void a_failure_usually_shrinks_to_four_actions_and_two_incidents() {
    for (Case<?> bug : CASES) {
      List<Scenario<?>> shrunk =
          LongStream.range(0, 5).<Scenario<?>>mapToObj(bug::searchAndShrink).toList();

      assertThat(median(shrunk, it -> it.steps().size()))
          .as("The actions of %s", bug)
          .isLessThanOrEqualTo(4);
      assertThat(median(shrunk, ApplicationBugsProperties::countIncidents))
          .as("The incidents of %s", bug)
          .isLessThanOrEqualTo(2);
    }
  }

  private static double median(List<Scenario<?>> scenarios, Function<Scenario<?>, Integer> size) {
    return Quantiles.median().compute(scenarios.stream().map(size).toList());
  }

  private static int countIncidents(Scenario<?> scenario) {
    return scenario.steps().stream().mapToInt(step -> step.incidents().size()).sum();
  }
}
