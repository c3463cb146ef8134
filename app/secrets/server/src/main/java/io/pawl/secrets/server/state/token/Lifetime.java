// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.server.state.mount.Mount;
import java.util.concurrent.TimeUnit;

/**
 * How long a token lives. All durations are in milliseconds, and 0 means none.
 *
 * @param ttl from its creation, and from a renewal that asks for no increment
 * @param maxTtl from its creation, however often it is renewed
 * @param explicitMaxTtl as its creator requested it. {@code maxTtl} already takes it into account
 * @param period replaces the increment of every renewal
 */
public record Lifetime(long ttl, long maxTtl, long explicitMaxTtl, long period, boolean renewable) {
  /** The default and the maximum TTL of a mount that sets none, as in Vault: 32 days. */
  public static final long DEFAULT_TTL = TimeUnit.DAYS.toMillis(32);

  /** A century. It keeps sums of timestamps and durations far from overflowing. */
  public static final long LONGEST = TimeUnit.DAYS.toMillis(36_525);

  /** The expiry of a token that does not expire. */
  static final long NEVER = Long.MAX_VALUE;

  public static final Lifetime UNLIMITED = fixed(0);

  public Lifetime {
    requireDurations(ttl, maxTtl, explicitMaxTtl, period);
  }

  /** Checks that each duration is between 0 and {@link #LONGEST}. */
  public static void requireDurations(long... millis) {
    for (long duration : millis) {
      checkArgument(
          duration >= 0 && duration <= LONGEST,
          "A duration must not be negative or exceed 100 years.");
    }
  }

  /** The TTL that a mount gives if nothing else specifies one. */
  public static long defaultTtlOf(Mount.Settings mount) {
    return mount.defaultTtl() == 0 ? DEFAULT_TTL : mount.defaultTtl();
  }

  /** The limit for the TTLs and periods of a mount's tokens. */
  public static long maxTtlOf(Mount.Settings mount) {
    return mount.maxTtl() == 0 ? DEFAULT_TTL : mount.maxTtl();
  }

  /** A lifetime that cannot be extended. */
  static Lifetime fixed(long ttl) {
    return new Lifetime(ttl, ttl, 0, 0, false);
  }

  /** Applies Vault's defaults and limits. Only an explicit maximum limits a periodic token. */
  public static Lifetime of(
      long ttl, long maxTtl, long explicitMaxTtl, long period, boolean renewable) {
    long limit = maxTtl == 0 ? DEFAULT_TTL : maxTtl;
    if (period > 0) {
      long granted = shorter(period, limit);
      return new Lifetime(
          shorter(granted, explicitMaxTtl), explicitMaxTtl, explicitMaxTtl, granted, renewable);
    }
    long max = shorter(limit, explicitMaxTtl);
    return new Lifetime(shorter(ttl, max), max, explicitMaxTtl, 0, renewable);
  }

  private static long shorter(long a, long b) {
    return a == 0 || b == 0 ? Math.max(a, b) : Math.min(a, b);
  }

  /** How long a renewal asks the token to live from now on. */
  public long extension(long increment) {
    return period > 0 ? period : increment > 0 ? increment : ttl;
  }

  /** When a token expires after it has been created or renewed, or {@link #NEVER}. */
  public long expiry(long createdAt, long now, long increment) {
    if (ttl == 0) {
      return NEVER;
    }
    long requested = now + extension(increment);
    return maxTtl == 0 ? requested : Math.min(requested, createdAt + maxTtl);
  }
}
