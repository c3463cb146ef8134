// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.util.concurrent.MoreExecutors;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.system.Scheduler;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's transactions that wait for a turn, in the order of their arrival. Two waiters are
 * <em>rivals</em> if their keys conflict. Three rules keep an overloaded row at its capacity:
 *
 * <ol>
 *   <li>A waiter makes a claim only once fewer than {@link #CLAIMS_PER_ROW} rivals are ahead of it.
 *       Until then, it costs the log and the other members nothing.
 *   <li>A waiter whose call ends leaves its claim to the next rival that has none.
 *   <li>A waiter that may be too late to use its turn yields it to the next rival that is not.
 * </ol>
 *
 * <p>Thread-safe. Changes run one at a time on a sequential executor, and not under a lock, because
 * they complete futures whose callbacks can take the claim queue's lock or reenter this class.
 */
final class WaitingLine {
  /** More would be fairer to a crowded node, but fewer hot rows would fill the claim queue. */
  static final int CLAIMS_PER_ROW = 16;

  /**
   * How many waiters ahead are searched for those rivals. This also limits how many waiters one
   * departure unblocks. Each of those searches again, often on the applier's thread.
   */
  static final int LOOKAHEAD = 1000;

  /** At this length, the line is full. That leaves half of the node's calls to other rows. */
  static final int FULL_LENGTH = Calls.MAX_CALLS / 2;

  /** Even a full line admits a waiter with fewer rivals, since other rows must have filled it. */
  static final int RESERVED_PER_ROW = 100;

  private final Scheduler clock;
  private final AtomicLong arrivals = new AtomicLong();
  private final Executor inOrder =
      MoreExecutors.newSequentialExecutor(MoreExecutors.directExecutor());

  /** By their numbers. */
  private final NavigableMap<Long, Waiter> waiters = new TreeMap<>();

  /** The claims whose turns have yet to begin. */
  private final BiMap<Waiter, OpenClaim> claims = HashBiMap.create();

  /** For each waiter, the rivals behind it that may be able to make a claim once it has left. */
  private final SetMultimap<Waiter, Waiter> blockedBy = LinkedHashMultimap.create();

  /**
   * The waiters that are no longer blocked. They defer their claims until their row is down to its
   * last one, so that several claims share a log entry.
   */
  private final Set<Waiter> due = new LinkedHashSet<>();

  /**
   * A transaction's request for a turn.
   *
   * @param lateAtNanos from this time on, the transaction may be too late to use a turn
   * @param newClaim proposes a claim on the keys, without blocking
   */
  record Request(WantedKeys keys, long lateAtNanos, Supplier<OpenClaim> newClaim) {}

  private static final class Waiter {
    final long number;
    final Request request;
    final CompletableFuture<OpenClaim> turn = new CompletableFuture<>();
    @Nullable Waiter blocker;

    Waiter(long number, Request request) {
      this.number = number;
      this.request = request;
    }

    boolean isLate(long now) {
      return now - request.lateAtNanos() >= 0;
    }
  }

  WaitingLine(Scheduler clock) {
    this.clock = clock;
  }

  /**
   * Waits for a claim whose {@linkplain OpenClaim#turn turn} has begun or failed. The caller must
   * end that claim. Canceling the future leaves the line. It fails only with {@code OVERLOADED}.
   */
  CompletableFuture<OpenClaim> enter(Request request) {
    Waiter waiter = new Waiter(arrivals.getAndIncrement(), request);
    inOrder.execute(() -> add(waiter));
    var _ = waiter.turn.whenComplete((claim, thrown) -> inOrder.execute(() -> remove(waiter)));
    return waiter.turn;
  }

  private void add(Waiter waiter) {
    if (waiters.size() >= FULL_LENGTH
        && nthRival(waiter, RESERVED_PER_ROW, aheadOf(waiter)).isPresent()) {
      waiter.turn.completeExceptionally(
          LogError.OVERLOADED.fault(
              "%s transactions on this node are waiting for contended rows, including rows that this one uses. Write those rows less often.",
              waiters.size()));
      return;
    }
    waiters.put(waiter.number, waiter);
    if (!block(waiter)) {
      due.add(waiter);
      proposeDueClaims();
    }
  }

  /** Returns whether the waiter has too many rivals ahead, and if so, makes it wait for one. */
  private boolean block(Waiter waiter) {
    blockedBy.remove(waiter.blocker, waiter);
    Iterable<Waiter> nearest = Iterables.limit(aheadOf(waiter), LOOKAHEAD);
    waiter.blocker = nthRival(waiter, CLAIMS_PER_ROW, nearest).orElse(null);
    if (waiter.blocker == null) {
      return false;
    }
    blockedBy.put(waiter.blocker, waiter);
    return true;
  }

  private void reconsider(Waiter waiter) {
    if (needsClaim(waiter) && !block(waiter)) {
      due.add(waiter);
    }
  }

  private boolean needsClaim(Waiter waiter) {
    return !waiter.turn.isDone() && !claims.containsKey(waiter);
  }

  private void proposeDueClaims() {
    due.stream().filter(this::needsClaim).toList().forEach(this::proposeClaim);
    due.clear();
  }

  private void proposeClaim(Waiter waiter) {
    OpenClaim claim = waiter.request.newClaim().get();
    claims.put(waiter, claim);
    var _ = claim.turn().whenComplete((begun, thrown) -> inOrder.execute(() -> grant(claim)));
  }

  private void grant(OpenClaim claim) {
    Waiter holder = claims.inverse().remove(claim);
    if (holder == null) {
      return; // The claim has been released.
    }
    long now = clock.nanos();
    Waiter taker =
        holder.isLate(now)
            ? successor(holder, claim, next -> !next.isLate(now)).orElse(holder)
            : holder;
    if (!taker.turn.complete(claim)) {
      claim.release();
    }
    // A holder that has yielded gets the taker's claim in exchange, or else makes another.
    Optional.ofNullable(claims.remove(taker)).ifPresent(later -> claims.put(holder, later));
    reconsider(holder);
  }

  private void remove(Waiter waiter) {
    waiters.remove(waiter.number);
    blockedBy.remove(waiter.blocker, waiter);
    waiter.blocker = null;
    OpenClaim claim = claims.remove(waiter);
    if (claim != null) {
      successor(waiter, claim, this::needsClaim)
          .ifPresentOrElse(heir -> claims.put(heir, claim), claim::release);
    }
    blockedBy.removeAll(waiter).forEach(this::reconsider);
    due.remove(waiter);
    if (!due.isEmpty() && isRunningOutOfClaims(waiter.request.keys())) {
      proposeDueClaims();
    }
  }

  private boolean isRunningOutOfClaims(WantedKeys keys) {
    return claims.values().stream().filter(claim -> claim.conflictsWith(keys)).count() <= 1;
  }

  /** Returns the waiters ahead of this one, starting with the nearest. */
  private Iterable<Waiter> aheadOf(Waiter waiter) {
    return waiters.headMap(waiter.number, false).descendingMap().values();
  }

  private static Optional<Waiter> nthRival(Waiter waiter, int n, Iterable<Waiter> others) {
    int rivals = 0;
    for (Waiter other : others) {
      if (other.request.keys().conflictsWith(waiter.request.keys()) && ++rivals == n) {
        return Optional.of(other);
      }
    }
    return Optional.empty();
  }

  /** Returns the first eligible waiter behind a claim's holder that wants the claimed rows. */
  private Optional<Waiter> successor(Waiter holder, OpenClaim claim, Predicate<Waiter> isEligible) {
    for (Waiter next : waiters.tailMap(holder.number, false).values()) {
      if (isEligible.test(next) && claim.conflictsWith(next.request.keys())) {
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }
}
