// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Database;
import io.pawl.core.simulation.SimulatedCluster.Outcome;
import io.pawl.core.simulation.Simulation.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// The one property that the author of [TokenVault] would write, without knowing its bugs.
final class TokenVaultCheck {
  private final Instances<TokenVault> vaults;
  private final Duration lifetime;
  private final AtomicInteger billed = new AtomicInteger();
  private int imports;

  enum Verb {
    ISSUE,
    USE,
    IMPORT
  }

  record Action(Verb verb, String user) {
    @Override
    public String toString() {
      return verb + " " + user;
    }
  }

  TokenVaultCheck(TokenVault.Bug bug, Duration lifetime) {
    this.lifetime = lifetime;
    vaults = Instances.of(db -> new TokenVault(db, Simulation.clock(), lifetime, bug));
  }

  static Arbitrary<Scenario<Action>> scenarios() {
    return Scenario.of(
        Combinators.combine(Arbitraries.of(Verb.class), Arbitraries.of("alice", "bob"))
            .as(Action::new));
  }

  void run(Scenario<Action> scenario) {
    Simulation.of(3).hosting(vaults).run(scenario, this::perform, this::check);
  }

  private Object perform(Database database, Action action) {
    TokenVault vault = vaults.on(database);
    return switch (action.verb()) {
      case ISSUE -> vault.issue(action.user(), billed);
      case USE -> vault.accepts(action.user());
      case IMPORT -> {
        int id = ++imports;
        vault.importAll(List.of(id).iterator());
        yield id;
      }
    };
  }

  private void check(SimulatedCluster cluster, List<Attempt<Action, Object>> attempts) {
    List<Attempt<Action, Object>> issues =
        select(attempts, Verb.ISSUE).filter(it -> it.outcome() != Outcome.REFUSED).toList();
    assertThat(billed.get()).as("Billed tokens").isLessThanOrEqualTo(issues.size());

    assertThat(select(attempts, Verb.USE).filter(use -> use.value().equals(Optional.of(true))))
        .as("Accepted tokens")
        .allMatch(use -> issues.stream().anyMatch(issue -> mayBeValid(issue, use)), "are valid");

    List<Object> acknowledged =
        select(attempts, Verb.IMPORT).flatMap(it -> it.value().stream()).toList();
    List<Object> stored = List.copyOf(cluster.call(db -> db.async().read(TokenVault::imported)));
    assertThat(stored).as("Imported rows").containsAll(acknowledged);
  }

  private boolean mayBeValid(Attempt<Action, Object> issue, Attempt<Action, Object> use) {
    return issue.action().user().equals(use.action().user())
        && issue.start().compareTo(use.end()) <= 0
        && use.start().compareTo(issue.end().plus(lifetime)) <= 0;
  }

  private static Stream<Attempt<Action, Object>> select(
      List<Attempt<Action, Object>> attempts, Verb verb) {
    return attempts.stream().filter(it -> it.action().verb() == verb);
  }
}
