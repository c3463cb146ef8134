// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Shares a number of bytes between accounts, by one rule: <b>an account may hold no more than it
 * leaves free.</b> One greedy account gets half of the bytes, two get a third each, and there is
 * room for a newcomer without taking anything back (ADR 0057).
 *
 * <p>Anonymous callers share an eighth of the budget, and cannot use the rest. Another eighth is
 * reserved for operators and members. Thread-safe.
 */
public final class MemoryBudget {
  private final long capacity;
  private final Pool anonymous = new Pool();
  private final Pool authenticated = new Pool();

  public MemoryBudget(long capacity) {
    this.capacity = capacity;
  }

  /** Returns a lease that holds no bytes yet. */
  public Lease open(Account account) {
    long eighth = capacity / 8;
    if (account.isAnonymous()) {
      return new Lease(account, anonymous, eighth);
    }
    boolean isClient = account.principal().kind() == Principal.Kind.CLIENT;
    return new Lease(account, authenticated, (isClient ? 6 : 7) * eighth);
  }

  private static final class Pool {
    @GuardedBy("this")
    private final Map<Account, Long> held = new HashMap<>();

    @GuardedBy("this")
    private long total;

    /** A negative change always succeeds. */
    synchronized boolean tryChange(Account account, long change, long ceiling) {
      long newHeld = held.getOrDefault(account, 0L) + change;
      if (change > 0 && newHeld > ceiling - (total + change)) {
        return false;
      }
      total += change;
      if (newHeld == 0) {
        held.remove(account);
      } else {
        held.put(account, newHeld);
      }
      return true;
    }
  }

  /** The bytes that one request or connection holds. Thread-safe. */
  public static final class Lease {
    private final Account account;
    private final Pool pool;
    private final long ceiling;

    @GuardedBy("this")
    private long bytes;

    private volatile boolean isAbandoned;
    private volatile @Nullable Future<?> awaited;

    private Lease(Account account, Pool pool, long ceiling) {
      this.account = account;
      this.pool = pool;
      this.ceiling = ceiling;
    }

    public Account account() {
      return account;
    }

    public synchronized long bytes() {
      return bytes;
    }

    /**
     * Adds to the lease, before the memory is allocated.
     *
     * @throws Fault {@code OVERLOADED} if the account would exceed its share
     */
    public synchronized void reserve(long additionalBytes) {
      growTo(bytes + additionalBytes);
    }

    /** Like {@link #reserve}, for memory that takes the place of what has been reserved so far. */
    public synchronized void growTo(long totalBytes) {
      if (totalBytes > bytes && !tryResize(totalBytes)) {
        throw LogError.OVERLOADED.fault(
            "The requests in progress for %s have used up their share of this node's memory.",
            account);
      }
    }

    /**
     * Sets the size of the lease, unless the account would exceed its share. A lease is charged at
     * most a quarter of its pool, so that no request is too large to succeed on a retry.
     */
    public synchronized boolean tryResize(long newBytes) {
      long charged = Math.min(newBytes, ceiling / 4);
      if (charged != bytes && !pool.tryChange(account, charged - bytes, ceiling)) {
        return false;
      }
      bytes = charged;
      return true;
    }

    /** Returns all bytes to the budget. The lease can be used again. */
    public void release() {
      var unused = tryResize(0);
    }

    /** Asks the holder to stop, because its client is gone. The bytes stay charged until then. */
    public void abandon() {
      isAbandoned = true;
      cancelIfAbandoned();
    }

    /** Sets the future that {@link #abandon} cancels, replacing any previous one. */
    void cancelOnAbandon(Future<?> future) {
      awaited = future;
      cancelIfAbandoned();
    }

    private void cancelIfAbandoned() {
      Future<?> future = awaited;
      if (isAbandoned && future != null) {
        future.cancel(false);
      }
    }

    boolean isAbandoned() {
      return isAbandoned;
    }
  }
}
