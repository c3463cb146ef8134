// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.common.util.concurrent.MoreExecutors;
import io.pawl.core.internal.replica.transaction.ClaimQueue;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.system.Scheduler;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// A node's transactions that wait for a turn. They wait here, where they cost the log and the
/// other members nothing, and only the first few have a claim in the cluster's [ClaimQueue].
///
/// The line has a *lane* for each contended row, so that one row does not hold up another.
///
/// ```
///               first                       newest
/// lane of a:    [claim] [claim] [claim] [ ] [ ] [ ]
/// lane of b:    [claim] [claim]
/// ```
///
/// 1. A transaction joins a lane if it conflicts with the lane's keys and with its first waiter.
///    Otherwise, it opens a lane with its own keys. Each waiter narrows its lane's keys to those of
///    the conflict, so all waiters of a lane contend for one row, whichever other rows they use.
/// 2. A lane makes claims for its first waiters, up to its share of the node's claims.
/// 3. A claim's turn goes to the waiter for which the claim was made. If that waiter has left, or
///    is too late to use a turn, the turn goes to the lane's newest waiter.
///
/// The last rule is known as adaptive LIFO. A lane that keeps up serves its waiters in the order of
/// their arrival. An overloaded one would then give each turn to a call that is about to time out,
/// and commit nothing. It serves the calls with the most time left instead.
///
/// Thread-safe. Changes run one at a time on a sequential executor, and not under a lock, because
/// they complete futures whose callbacks can take the claim queue's lock or reenter this class.
final class WaitingLine {
  /// The lanes divide these claims among them, so that one crowded node leaves room in the claim
  /// queue for the others. Each lane may make at least one.
  static final int CLAIMS_PER_NODE = ClaimQueue.MAX_CLAIMS / 5;

  /// A node's share of a row's turns grows with its claims, up to this number. More would be fairer
  /// to a crowded node, but a newcomer on another node would wait longer.
  static final int CLAIMS_PER_ROW = 16;

  /// At this length, the line is full. That leaves half of the node's calls to other rows.
  static final int FULL_LENGTH = Calls.MAX_CALLS / 2;

  /// Even a full line admits a waiter to a lane that is shorter than this, since other rows must
  /// have filled the line.
  static final int RESERVED_PER_ROW = 100;

  private final Scheduler clock;
  private final Executor inOrder =
      MoreExecutors.newSequentialExecutor(MoreExecutors.directExecutor());

  /// The lanes that have waiters, in the order of their opening.
  private final Set<Lane> lanes = new LinkedHashSet<>();

  /// The number of waiters in all lanes.
  private int length;

  /// A transaction's request for a turn.
  ///
  /// @param lateAtNanos from this time on, the transaction may be too late to use a turn
  /// @param newClaim proposes a claim on the keys, without blocking
  record Request(WantedKeys keys, long lateAtNanos, Supplier<OpenClaim> newClaim) {}

  private static final class Waiter {
    final Request request;
    final CompletableFuture<OpenClaim> turn = new CompletableFuture<>();

    Waiter(Request request) {
      this.request = request;
    }
  }

  WaitingLine(Scheduler clock) {
    this.clock = clock;
  }

  /// Waits for a claim whose [turn][OpenClaim#turn] has begun or failed. The caller must end that
  /// claim. Canceling the future leaves the line. It fails only with `OVERLOADED`.
  CompletableFuture<OpenClaim> enter(Request request) {
    Waiter waiter = new Waiter(request);
    inOrder.execute(() -> admit(waiter));
    return waiter.turn;
  }

  private void admit(Waiter waiter) {
    Lane lane = laneFor(waiter.request.keys());
    if (length >= FULL_LENGTH && lane.waiters.size() >= RESERVED_PER_ROW) {
      waiter.turn.completeExceptionally(
          LogError.OVERLOADED.fault(
              "%s transactions on this node are waiting for contended rows, including rows that this one uses. Write those rows less often.",
              length));
      return;
    }
    lane.join(waiter);
    waiter.turn.whenComplete((_, _) -> inOrder.execute(() -> lane.leave(waiter)));
  }

  /// Returns the lane for a waiter with these keys, and narrows its keys to the contended ones.
  private Lane laneFor(WantedKeys keys) {
    for (Lane lane : lanes) {
      Optional<WantedKeys> contended = lane.keys.contendedWith(keys);
      // The lane's keys count as both read and written. Check its first waiter too, because a
      // lane may be left with waiters that only read the row, and another reader is no rival.
      if (contended.isPresent()
          && lane.waiters.getFirst().request.keys().contendedWith(keys).isPresent()) {
        lane.keys = contended.get();
        return lane;
      }
    }
    return new Lane(keys);
  }

  /// The waiters of one contended row, and the claims that were made for them.
  private final class Lane {
    private final SequencedSet<Waiter> waiters = new LinkedHashSet<>();

    /// The claims whose turns have yet to begin, by the waiter for which each was made. A claim
    /// outlasts a waiter that leaves, so that a call that times out costs the log nothing.
    private final Map<Waiter, OpenClaim> claims = new LinkedHashMap<>();

    private WantedKeys keys;

    Lane(WantedKeys keys) {
      this.keys = keys;
    }

    void join(Waiter waiter) {
      lanes.add(this);
      waiters.add(waiter);
      length++;
      makeClaims();
    }

    /// Does nothing if the waiter has left already. The last one to leave closes the lane.
    void leave(Waiter waiter) {
      if (!waiters.remove(waiter)) {
        return;
      }
      length--;
      if (waiters.isEmpty()) {
        lanes.remove(this);
        claims.values().forEach(OpenClaim::release);
        claims.clear();
      } else {
        makeClaims();
      }
    }

    /// Makes claims until there is one for each waiter, or the lane has its share. A lane with more
    /// waiters than that makes its claims in batches, which share a log entry. It makes the next
    /// batch once a single claim is left.
    private void makeClaims() {
      int share = Math.clamp(CLAIMS_PER_NODE / lanes.size(), 1, CLAIMS_PER_ROW);
      boolean awaitsNextBatch = waiters.size() > share && claims.size() > 1;
      if (awaitsNextBatch) {
        return;
      }
      int missing = Math.min(waiters.size(), share) - claims.size();
      waiters.stream()
          .filter(waiter -> !claims.containsKey(waiter))
          .limit(Math.max(missing, 0))
          .forEach(this::makeClaim);
    }

    private void makeClaim(Waiter waiter) {
      OpenClaim claim = waiter.request.newClaim().get();
      claims.put(waiter, claim);
      claim.turn().whenComplete((_, _) -> inOrder.execute(() -> beginTurn(waiter)));
    }

    private void beginTurn(Waiter madeFor) {
      OpenClaim claim = claims.remove(madeFor);
      if (claim == null) {
        return; // The lane has closed, and released the claim.
      }
      // Any waiter can use the claim, because it covers the row that all of them contend for.
      Waiter next = waiters.contains(madeFor) && !isLate(madeFor) ? madeFor : waiters.getLast();
      if (!next.turn.complete(claim)) {
        claim.release(); // Its call has only just ended.
      }
      leave(next);
    }

    private boolean isLate(Waiter waiter) {
      return clock.nanos() - waiter.request.lateAtNanos() >= 0;
    }
  }
}
