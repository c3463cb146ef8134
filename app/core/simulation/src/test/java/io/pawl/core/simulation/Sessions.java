// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.AsyncDatabase;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.View;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// An asynchronous service whose watch replaces its whole set of logged-in users at every change.
///
/// Its bug is that a login also adds its user to that set, which can undo a later logout.
final class Sessions {
  private static final Table<String, String> SESSIONS =
      Table.of("session", Codec.UTF_8, Codec.UTF_8);

  private final AsyncDatabase database;
  private final boolean hasBug;
  private Set<String> loggedIn = new TreeSet<>();

  enum Verb {
    LOG_IN,
    LOG_OUT,
    VISIT
  }

  record Action(Verb verb, String user) {
    @Override
    public String toString() {
      return verb + " " + user;
    }
  }

  private Sessions(Database database, boolean hasBug) {
    this.database = database.async();
    this.hasBug = hasBug;
    database.watch(Sessions::users, users -> loggedIn = new TreeSet<>(users));
  }

  private static List<String> users(View view) {
    return view.scan(SESSIONS, KeyRange.all()).stream().map(Row::key).toList();
  }

  private CompletableFuture<?> perform(Action action) {
    String user = action.user();
    return switch (action.verb()) {
      case LOG_IN -> logIn(user);
      case LOG_OUT -> database.transact(tx -> tx.remove(SESSIONS, user));
      case VISIT -> CompletableFuture.completedFuture(loggedIn.contains(user));
    };
  }

  private CompletableFuture<Void> logIn(String user) {
    CompletableFuture<Void> stored = database.run(tx -> tx.put(SESSIONS, user, "open"));
    return hasBug ? stored.thenRun(() -> loggedIn.add(user)) : stored;
  }

  // The property that its author would write.

  static Arbitrary<Scenario<Action>> scenarios() {
    return Scenario.of(
        Combinators.combine(Arbitraries.of(Verb.class), Arbitraries.of("alice", "bob"))
            .as(Action::new));
  }

  static void check(Scenario<Action> scenario, boolean hasBug) {
    Instances<Sessions> services = Instances.of(db -> new Sessions(db, hasBug));
    Simulation.of(3)
        .hosting(services)
        .onceSettled(cluster -> {
          List<String> stored = cluster.database().read(Sessions::users);
          for (Sessions service : services.all()) {
            assertThat(service.loggedIn).as("Cached sessions").containsExactlyElementsOf(stored);
          }
        })
        .runAsync(scenario, (db, action) -> services.on(db).perform(action), (_, _) -> {});
  }
}
