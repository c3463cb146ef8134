// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * One instance's part in running a job on one instance at a time.
 * docs/core/run-a-job-on-one-instance.md quotes this class.
 */
final class JobLease {
  static final Duration TTL = Duration.ofSeconds(10);

  /** When each job's lease ends, in Unix milliseconds. Every renewal writes this row. */
  static final Table<String, Long> EXPIRIES = Table.of("job-expiry", Codec.UTF_8, Codec.LONG);

  /** The fencing token of each job's holder. This row changes only with the holder. */
  static final Table<String, Long> TOKENS = Table.of("job-token", Codec.UTF_8, Codec.LONG);

  private final Database database;
  private final String job;
  private final InstantSource clock;

  /** The token that this instance has last been given. Another may have replaced it since. */
  private volatile OptionalLong token = OptionalLong.empty();

  JobLease(Database database, String job, InstantSource clock) {
    this.database = database;
    this.job = job;
    this.clock = clock;
  }

  /** Renews the lease, or acquires it if it has expired. Completes with the token, if any. */
  CompletableFuture<OptionalLong> acquireOrRenew() {
    OptionalLong held = token;
    return database
        .transact(
            tx -> {
              long now = clock.millis();
              long current = tx.get(TOKENS, job).orElse(0L);
              if (!held.equals(OptionalLong.of(current))) {
                if (tx.get(EXPIRIES, job).orElse(0L) > now) {
                  return OptionalLong.empty();
                }
                current = Math.max(current + 1, now);
                tx.put(TOKENS, job, current);
              }
              tx.put(EXPIRIES, job, now + TTL.toMillis());
              return OptionalLong.of(current);
            })
        .thenApply(granted -> token = granted);
  }

  /** Runs a step of the job, or completes with false if the lease has another holder. */
  CompletableFuture<Boolean> runAsHolder(long held, Transaction.Action step) {
    return database.transact(
        tx -> {
          boolean isHolder = tx.get(TOKENS, job).orElse(0L) == held;
          if (isHolder) {
            step.run(tx);
          }
          return isHolder;
        });
  }

  /** Every instance calls this three times in each TTL, even if the last call has failed. */
  CompletableFuture<Boolean> tick(Transaction.Action step) {
    return acquireOrRenew()
        .thenCompose(
            held -> held.isEmpty() ? completedFuture(false) : runAsHolder(held.getAsLong(), step));
  }
}
