// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import io.pawl.core.simulation.Simulation.Attempt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// A blocking service without a watch. Each instance shows the count of likes that it last stored,
/// which may be outdated, but must never go down.
///
/// Its bug is that a caller can replace the higher count of another caller on the same instance.
final class Likes {
  private static final Table<String, Long> LIKES = Table.of("likes", Codec.UTF_8, Codec.LONG);

  private final Database database;
  private final boolean hasBug;
  private final Map<String, Long> cache = new HashMap<>();

  enum Verb {
    LIKE,
    SHOW
  }

  record Action(Verb verb, String post) {
    @Override
    public String toString() {
      return verb + " " + post;
    }
  }

  /// A count, and the instance that has responded with it.
  private record Response(Likes instance, long count) {
    @Override
    public String toString() {
      return Long.toString(count);
    }
  }

  private Likes(Database database, boolean hasBug) {
    this.database = database;
    this.hasBug = hasBug;
  }

  private Response perform(Action action) {
    return new Response(
        this,
        switch (action.verb()) {
          case LIKE -> like(action.post());
          case SHOW -> cache.getOrDefault(action.post(), 0L);
        });
  }

  private long like(String post) {
    long count =
        database.transact(tx -> {
          long next = tx.get(LIKES, post).orElse(0L) + 1;
          tx.put(LIKES, post, next);
          return next;
        });
    cache.merge(post, count, (old, _) -> hasBug ? count : Math.max(old, count));
    return count;
  }

  // The property that its author would write. It sees only the responses.

  static Arbitrary<Scenario<Action>> scenarios() {
    return Scenario.of(
        Combinators.combine(Arbitraries.of(Verb.class), Arbitraries.of("cats", "dogs"))
            .as(Action::new));
  }

  static void check(Scenario<Action> scenario, boolean hasBug) {
    Instances<Likes> services = Instances.of(db -> new Likes(db, hasBug));
    Simulation.of(3)
        .hosting(services)
        .run(
            scenario,
            (db, action) -> services.on(db).perform(action),
            (_, attempts) -> checkCounts(attempts));
  }

  private static void checkCounts(List<Attempt<Action, Response>> attempts) {
    for (Attempt<Action, Response> earlier : attempts) {
      attempts.stream()
          .filter(later -> earlier.precedes(later) && later.action().equals(showing(earlier)))
          .flatMap(later -> later.value().stream())
          .forEach(later -> checkOrder(earlier.value().orElseThrow(), later));
    }
  }

  private static Action showing(Attempt<Action, Response> attempt) {
    return new Action(Verb.SHOW, attempt.action().post());
  }

  private static void checkOrder(Response earlier, Response later) {
    if (earlier.instance().equals(later.instance())) {
      assertThat(later.count()).as("Shown likes").isGreaterThanOrEqualTo(earlier.count());
    }
  }
}
