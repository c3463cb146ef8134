// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.Iterables;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.View;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// An ordinary service that issues API keys and meters them, with a choice of ordinary bugs.
final class ApiKeys {
  /// Whether each key that has been issued is still valid.
  private static final Table<String, Boolean> KEYS =
      Table.of("key", Codec.UTF_8, Codec.UTF_8.map(String::valueOf, Boolean::valueOf));

  /// The ID of each metered request, by its position.
  private static final Table<Long, Integer> USAGE = Table.of("usage", Codec.LONG, Codec.INTEGER);

  private final Database database;
  private final Bug bug;

  /// This instance's copy of the metered requests.
  private final Set<Integer> cachedUsage = new LinkedHashSet<>();

  enum Bug {
    NONE,
    SEPARATE_CHECK_WITH_FUTURES,
    SEPARATE_CHECK_WITH_BLOCKING_CALLS,
    AUTHORIZATION_FROM_A_STALE_READ,
    WATCH_AS_A_CHANGE_LOG,
    RETRY_THAT_IS_NOT_IDEMPOTENT
  }

  ApiKeys(Database database, Bug bug) {
    this.database = database;
    this.bug = bug;
    database.watch(ApiKeys::usage, this::updateCache);
  }

  private void updateCache(List<Integer> usage) {
    if (bug == Bug.WATCH_AS_A_CHANGE_LOG && !cachedUsage.isEmpty()) {
      cachedUsage.add(Iterables.getLast(usage));
    } else {
      cachedUsage.addAll(usage);
    }
  }

  Set<Integer> cachedUsage() {
    return cachedUsage;
  }

  static List<Integer> usage(View view) {
    return view.scan(USAGE, KeyRange.all()).stream().map(Row::value).toList();
  }

  /// Completes with false if the key has been issued before.
  CompletableFuture<Boolean> issue(String key) {
    return switch (bug) {
      case SEPARATE_CHECK_WITH_FUTURES ->
          database
              .async()
              .read(view -> isNew(view, key))
              .thenCompose(isNew -> database.async().transact(tx -> issueIf(isNew, tx, key)));
      case SEPARATE_CHECK_WITH_BLOCKING_CALLS -> {
        boolean isNew = database.read(view -> isNew(view, key));
        yield completedFuture(database.transact(tx -> issueIf(isNew, tx, key)));
      }
      default -> database.async().transact(tx -> issueIf(isNew(tx, key), tx, key));
    };
  }

  private static boolean isNew(View view, String key) {
    return view.get(KEYS, key).isEmpty();
  }

  private static boolean issueIf(boolean isNew, Transaction tx, String key) {
    if (isNew) {
      tx.put(KEYS, key, true);
    }
    return isNew;
  }

  /// Returns false if the key has never been issued.
  boolean revoke(String key) {
    return database.transact(tx -> {
      if (isNew(tx, key)) {
        return false;
      }
      tx.put(KEYS, key, false);
      return true;
    });
  }

  boolean authorize(String key) {
    return bug == Bug.AUTHORIZATION_FROM_A_STALE_READ
        ? database.readStale(view -> view.get(KEYS, key).orElse(false))
        : database.read(view -> view.get(KEYS, key).orElse(false));
  }

  /// Retries once if the outcome is unknown. Returns whether the last attempt has counted it.
  boolean meter(int request) {
    try {
      return database.transact(tx -> count(tx, request));
    } catch (Fault fault) {
      if (fault.sentinel() != CoreError.OUTCOME_UNKNOWN) {
        throw fault;
      }
      return database.transact(tx -> count(tx, request));
    }
  }

  private boolean count(Transaction tx, int request) {
    List<Integer> usage = usage(tx);
    if (bug != Bug.RETRY_THAT_IS_NOT_IDEMPOTENT && usage.contains(request)) {
      return false;
    }
    tx.put(USAGE, (long) usage.size(), request);
    return true;
  }
}
