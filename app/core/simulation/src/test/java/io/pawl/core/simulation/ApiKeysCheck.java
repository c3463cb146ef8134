// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Database;
import io.pawl.core.simulation.Simulation.Attempt;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// The one property that the author of [ApiKeys] would write, without knowing its bugs.
final class ApiKeysCheck {
  private final Instances<ApiKeys> services;
  private int requests;

  enum Verb {
    ISSUE,
    REVOKE,
    AUTHORIZE,
    METER
  }

  record Action(Verb verb, String key) {
    @Override
    public String toString() {
      return verb + " " + key;
    }
  }

  ApiKeysCheck(ApiKeys.Bug bug) {
    services = Instances.of(db -> new ApiKeys(db, bug));
  }

  static Arbitrary<Scenario<Action>> scenarios() {
    return Scenario.of(
        Combinators.combine(Arbitraries.of(Verb.class), Arbitraries.of("alice", "bob"))
            .as(Action::new));
  }

  void run(Scenario<Action> scenario) {
    Simulation.of(3)
        .hosting(services)
        .onceSettled(this::checkUsage)
        .runAsync(scenario, this::perform, (cluster, attempts) -> checkKeys(attempts));
  }

  private CompletableFuture<Boolean> perform(Database database, Action action) {
    ApiKeys service = services.on(database);
    return switch (action.verb()) {
      case ISSUE -> service.issue(action.key());
      case REVOKE -> completedFuture(service.revoke(action.key()));
      case AUTHORIZE -> completedFuture(service.authorize(action.key()));
      case METER -> completedFuture(service.meter(++requests));
    };
  }

  private void checkUsage(SimulatedCluster cluster) {
    List<Integer> usage = cluster.call(db -> db.async().read(ApiKeys::usage));
    assertThat(usage).as("Metered requests").doesNotHaveDuplicates();
    for (ApiKeys service : services.all()) {
      assertThat(service.cachedUsage()).as("Cached usage").containsExactlyElementsOf(usage);
    }
  }

  private static void checkKeys(List<Attempt<Action, Boolean>> attempts) {
    assertThat(granted(attempts, Verb.ISSUE).map(Attempt::action))
        .as("Issued keys")
        .doesNotHaveDuplicates();
    for (Attempt<Action, Boolean> revocation : granted(attempts, Verb.REVOKE).toList()) {
      assertThat(granted(attempts, Verb.AUTHORIZE).filter(revocation::precedes))
          .as("Authorizations after a revocation")
          .noneMatch(it -> it.action().key().equals(revocation.action().key()));
    }
  }

  private static Stream<Attempt<Action, Boolean>> granted(
      List<Attempt<Action, Boolean>> attempts, Verb verb) {
    return attempts.stream().filter(it -> it.action().verb() == verb && it.value().orElse(false));
  }
}
