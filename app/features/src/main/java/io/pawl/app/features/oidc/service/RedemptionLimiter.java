// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.service;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.app.api.error.LoginError;
import io.pawl.app.server.pipeline.Account;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Limits the codes that one address has in flight. A failed login only counts once it is known, so
 * a burst could otherwise take all connections to a provider. Thread-safe.
 */
public final class RedemptionLimiter {
  private static final int MAX_PER_ADDRESS = 8;

  private final Multiset<Account> inFlight = ConcurrentHashMultiset.create();

  <T> CompletableFuture<T> run(Account origin, Supplier<CompletableFuture<T>> redemption) {
    int others = inFlight.add(origin, 1);
    CompletableFuture<T> result =
        others < MAX_PER_ADDRESS
            ? completedFuture(redemption).thenCompose(Supplier::get)
            : failedFuture(
                LoginError.LOGIN_RATE_LIMITED.fault(
                    "Too many logins of %s are waiting for the provider.", origin));
    return result.whenComplete((value, failure) -> inFlight.remove(origin));
  }
}
