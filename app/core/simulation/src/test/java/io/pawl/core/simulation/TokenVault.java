// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.ImmutableList;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.View;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// A synchronous service that issues tokens, with a choice of planted bugs.
final class TokenVault {
  private static final Table<String, Instant> EXPIRIES =
      Table.of("expiry", Codec.UTF_8, Codec.INSTANT);
  private static final Table<Integer, String> IMPORTED =
      Table.of("imported", Codec.INTEGER, Codec.UTF_8);

  private final Database database;
  private final Clock clock;
  private final Duration lifetime;
  private final Bug bug;
  private final Map<String, Instant> cachedExpiries = new HashMap<>();

  enum Bug {
    NONE,
    INPUT_CONSUMED_IN_A_FUNCTION,
    COUNTER_OUTSIDE_THE_DATABASE,
    CACHE_IGNORES_THE_EXPIRY,
    EXPIRY_ROUNDED_UP_TO_A_MINUTE
  }

  TokenVault(Database database, Clock clock, Duration lifetime, Bug bug) {
    this.database = database;
    this.clock = clock;
    this.lifetime = lifetime;
    this.bug = bug;
  }

  /// Issues a token, and bills it.
  Instant issue(String user, AtomicInteger billed) {
    Instant expiry = clock.instant().plus(lifetime);
    database.run(tx -> {
      tx.put(EXPIRIES, user, expiry);
      if (bug == Bug.COUNTER_OUTSIDE_THE_DATABASE) {
        billed.incrementAndGet();
      }
    });
    if (bug != Bug.COUNTER_OUTSIDE_THE_DATABASE) {
      billed.incrementAndGet();
    }
    cachedExpiries.put(user, expiry);
    return expiry;
  }

  boolean accepts(String user) {
    Instant now = clock.instant();
    Instant cached = cachedExpiries.get(user);
    if (cached != null && (now.isBefore(cached) || bug == Bug.CACHE_IGNORES_THE_EXPIRY)) {
      return true;
    }
    Instant compared =
        bug == Bug.EXPIRY_ROUNDED_UP_TO_A_MINUTE ? now.truncatedTo(ChronoUnit.MINUTES) : now;
    return database.read(view -> view.get(EXPIRIES, user)).filter(compared::isBefore).isPresent();
  }

  void importAll(Iterator<Integer> ids) {
    Iterable<Integer> input =
        bug == Bug.INPUT_CONSUMED_IN_A_FUNCTION ? () -> ids : ImmutableList.copyOf(ids);
    database.run(tx -> input.forEach(id -> tx.put(IMPORTED, id, "")));
  }

  static List<Integer> imported(View view) {
    return view.stream(IMPORTED, KeyRange.all()).map(Row::key).toList();
  }
}
