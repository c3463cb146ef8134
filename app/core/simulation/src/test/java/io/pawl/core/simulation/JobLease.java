// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAccumulator;

/// One instance's part in running a job on one instance at a time.
/// docs/guides/run-a-job-on-one-instance.md quotes this class.
final class JobLease {
  static final Duration TTL = Duration.ofSeconds(10);

  /// When each job's lease ends, in Unix milliseconds. Every renewal writes this row.
  static final Table<String, Long> EXPIRIES = Table.of("job-expiry", Codec.UTF_8, Codec.LONG);

  /// The fencing token of each job's holder. This row changes only with the holder.
  static final Table<String, Long> TOKENS = Table.of("job-token", Codec.UTF_8, Codec.LONG);

  private final Database database;
  private final String job;
  private final InstantSource clock;

  /// The highest token that this instance has been given. Another may have replaced it since.
  private final LongAccumulator token = new LongAccumulator(Math::max, /* identity= */ -1);

  /// A step of the job, with the fencing token to send to other systems.
  interface Step {
    void run(Transaction tx, long token);
  }

  JobLease(Database database, String job, InstantSource clock) {
    this.database = database;
    this.job = job;
    this.clock = clock;
  }

  /// Renews the lease, or acquires it if it has expired. Returns the token, if any.
  OptionalLong acquireOrRenew() {
    OptionalLong granted =
        database.transact(tx -> {
          long now = clock.millis();
          long current = tx.get(TOKENS, job).orElse(0L);
          if (current != token.get()) {
            if (tx.get(EXPIRIES, job).orElse(0L) > now) {
              return OptionalLong.empty();
            }
            current = Math.max(current + 1, now);
            tx.put(TOKENS, job, current);
          }
          tx.put(EXPIRIES, job, now + TTL.toMillis());
          return OptionalLong.of(current);
        });
    granted.ifPresent(token::accumulate); // Overlapping calls can return in any order.
    return granted;
  }

  /// Runs a step of the job, or returns false if the lease has another holder.
  boolean runAsHolder(long held, Step step) {
    return database.transact(tx -> {
      boolean isHolder = tx.get(TOKENS, job).orElse(0L) == held;
      if (isHolder) {
        step.run(tx, held);
      }
      return isHolder;
    });
  }

  /// Every instance calls this three times in each TTL, even if the last call has failed.
  boolean tick(Step step) {
    OptionalLong held = acquireOrRenew();
    return held.isPresent() && runAsHolder(held.getAsLong(), step);
  }
}
