// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import io.pawl.app.api.error.LoginError;
import io.pawl.app.replica.store.Caches;
import io.pawl.app.server.pipeline.Account;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the rate of failed logins on one member, with a leaky bucket for each {@link Scope}.
 * Successful logins are not counted. Thread-safe.
 *
 * <p>Many clients may share an address, for example behind a load balancer. Each scope drains ten
 * times as fast as the one that it contains, and a login that is turned away counts in none. A
 * client that keeps failing therefore fills its own bucket, but not those it shares with others.
 */
final class LoginLimiter {
  /** Room for about 20,000 buckets. Evicting one only forgives its failures. */
  static final int MAX_BYTES = 4 << 20;

  /** How long a full bucket takes to drain. */
  private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Which of the logins from one address share a bucket. */
  enum Scope {
    CREDENTIAL(10, "with this credential"),
    ROLE(100, "to this role"),
    ADDRESS(1000, "to any role");

    private final long nanosPerFailure;
    private final String description;

    Scope(int capacity, String description) {
      this.nanosPerFailure = DRAIN_NANOS / capacity;
      this.description = description;
    }
  }

  /** Identifies a bucket in constant space, and without retaining a credential. */
  record Bucket(Account origin, Scope scope, long fingerprint) {
    private Bytes key() {
      return new ByteWriter()
          .string(origin.toString())
          .string(scope.name())
          .u64(fingerprint)
          .toBytes();
    }
  }

  private final LongSupplier nanos;

  /** When each bucket will have drained. */
  private final Cache<Bytes, Long> emptyAt;

  LoginLimiter(LongSupplier nanos) {
    this.nanos = nanos;
    // Drained buckets must expire, because a full cache prefers its popular entries to new ones.
    this.emptyAt =
        Caches.<Long>limitedTo(MAX_BYTES, time -> Long.BYTES)
            .ticker(nanos::getAsLong)
            .expireAfterWrite(Duration.ofNanos(DRAIN_NANOS))
            .build();
  }

  /**
   * The buckets of a login. They do not depend on whether the role exists, so that rate limiting
   * does not reveal which roles do.
   */
  static List<Bucket> bucketsOf(Account origin, LoginService.Attempt attempt) {
    long role = fingerprint(attempt.mount().id(), Ascii.toLowerCase(attempt.role()));
    return List.of(
        new Bucket(origin, Scope.CREDENTIAL, fingerprint(role, attempt.credential())),
        new Bucket(origin, Scope.ROLE, role),
        new Bucket(origin, Scope.ADDRESS, 0));
  }

  private static long fingerprint(long parent, String text) {
    return Hashing.sha256().newHasher().putLong(parent).putString(text, UTF_8).hash().asLong();
  }

  /** Throws {@code LOGIN_RATE_LIMITED} unless every bucket has room for another failure. */
  synchronized void admit(List<Bucket> buckets) {
    long now = nanos.getAsLong();
    for (Bucket bucket : buckets) {
      if (levelAfterFailure(bucket, now) > DRAIN_NANOS) {
        throw LoginError.LOGIN_RATE_LIMITED.fault(
            "Logins %s keep failing for %s.", bucket.scope().description, bucket.origin());
      }
    }
  }

  /**
   * Logins that were admitted together may overflow a bucket. The excess is dropped, and does not
   * count in the wider scopes either.
   */
  synchronized void recordFailure(List<Bucket> buckets) {
    long now = nanos.getAsLong();
    for (Bucket bucket : buckets) {
      long level = levelAfterFailure(bucket, now);
      if (level > DRAIN_NANOS) {
        return;
      }
      emptyAt.put(bucket.key(), now + level);
    }
  }

  /** A bucket's content after one more failure, as the time that it would need to drain. */
  private long levelAfterFailure(Bucket bucket, long now) {
    Long drainedAt = emptyAt.getIfPresent(bucket.key());
    return (drainedAt == null ? 0 : Math.max(0, drainedAt - now)) + bucket.scope().nanosPerFailure;
  }
}
