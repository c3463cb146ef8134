// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Footprint;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// The [claims][Claim] that have not ended, in the order of the log. A transaction that keeps
/// conflicting claims its rows, and waits here for a *turn*, during which other transactions on
/// those rows hold back. The queue decides only the order of attempts, and never the outcome of a
/// commit. So it can use a clock, and can differ between members. Thread-safe.
///
/// A claim's turn begins once no earlier claim conflicts with it, and ends with its commit. If the
/// turn runs out instead, its node may be dead, so all of that node's claims end. However many
/// calls a node had, its death therefore costs the others one turn.
public final class ClaimQueue {
  public static final Duration MAX_TURN = Duration.ofSeconds(10);

  /// Allows for a commit, and for a short pause of the process.
  private static final Duration MIN_TURN = Duration.ofSeconds(1);

  /// Further claims are ignored, and their transactions back off and retry instead.
  public static final int MAX_CLAIMS = 1000;

  private final Scheduler scheduler;

  /// By their numbers, which grow with each claim.
  @GuardedBy("this")
  private final NavigableMap<Long, Place> places = new TreeMap<>();

  /// The same places, by the ids of their claims.
  @GuardedBy("this")
  private final Map<Long, Place> byId = new HashMap<>();

  @GuardedBy("this")
  private long nextNumber;

  /// A claim in the queue.
  private static final class Place {
    final long number;
    final Claim claim;
    final CompletableFuture<Void> turn = new CompletableFuture<>();

    /// The last of the earlier claims that conflict with this one.
    Optional<Place> predecessor = Optional.empty();

    /// The places whose predecessor this is.
    final Set<Place> successors = new LinkedHashSet<>();

    /// The timer that ends the turn, once that has begun.
    Optional<CompletableFuture<Void>> expiry = Optional.empty();

    Place(long number, Claim claim) {
      this.number = number;
      this.claim = claim;
    }
  }

  ClaimQueue(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /// The length of the turn to claim for a function whose last run took this long.
  public static Duration turnFor(Duration run) {
    return Comparators.min(MIN_TURN.plus(run.multipliedBy(2)), MAX_TURN);
  }

  /// Adds a claim to the end of the queue. It replaces an earlier one with the same id.
  synchronized void add(Claim claim) {
    end(claim.id());
    if (hasRoom()) {
      Place place = new Place(nextNumber++, claim);
      places.put(place.number, place);
      byId.put(claim.id(), place);
      waitOrBeginTurn(place, place.number);
    }
  }

  /// Makes a place wait for the last earlier claim that conflicts with it, or else begins its turn.
  ///
  /// @param checkedFrom the claims from this number on are known not to hold it back. A place
  ///   therefore compares itself with each earlier one at most once
  @GuardedBy("this")
  private void waitOrBeginTurn(Place place, long checkedFrom) {
    place.predecessor = lastConflictBefore(checkedFrom, place.claim.reads(), place.claim.writes());
    if (place.predecessor.isPresent()) {
      place.predecessor.get().successors.add(place);
    } else {
      Duration turn = Comparators.min(Duration.ofMillis(place.claim.turnMillis()), MAX_TURN);
      place.expiry = Optional.of(scheduler.after(turn));
      place.expiry.get().thenRun(() -> expire(place));
      place.turn.complete(null);
    }
  }

  @GuardedBy("this")
  private Optional<Place> lastConflictBefore(long number, Footprint reads, Footprint writes) {
    for (Place earlier : places.headMap(number, false).descendingMap().values()) {
      if (earlier.claim.conflictsWith(reads, writes)) {
        return Optional.of(earlier);
      }
    }
    return Optional.empty();
  }

  private synchronized void expire(Place place) {
    if (places.containsKey(place.number)) {
      remove(places.values().stream().filter(it -> it.claim.node() == place.claim.node()).toList());
    }
  }

  /// Ends a claim, if it is in the queue.
  synchronized void end(long id) {
    find(id).ifPresent(place -> remove(List.of(place)));
  }

  synchronized void endAll() {
    remove(List.copyOf(places.values()));
  }

  /// Ends some claims, and begins the turns that they have held up.
  private synchronized void remove(List<Place> ended) {
    // Remove them all first, so that no successor chooses one of them as its next predecessor.
    for (Place place : ended) {
      places.remove(place.number);
      byId.remove(place.claim.id());
      place.predecessor.ifPresent(it -> it.successors.remove(place));
    }
    for (Place place : ended) {
      List.copyOf(place.successors).forEach(successor -> waitOrBeginTurn(successor, place.number));
    }
    // Stop their timers, and release any call that waits for their turns.
    for (Place place : ended) {
      place.expiry.ifPresent(timer -> timer.complete(null));
      place.turn.complete(null);
    }
  }

  public synchronized boolean isEmpty() {
    return places.isEmpty();
  }

  public synchronized boolean hasRoom() {
    return places.size() < MAX_CLAIMS;
  }

  public synchronized boolean contains(Claim claim) {
    return find(claim.id()).filter(place -> place.claim.equals(claim)).isPresent();
  }

  /// Returns a claim that a transaction with these keys must let go first.
  ///
  /// @param own the id of the transaction's own claim, which later claims cannot hold back
  public synchronized Optional<Claim> conflictAhead(
      Optional<Long> own, Footprint reads, Footprint writes) {
    long number = own.flatMap(this::find).map(place -> place.number).orElse(nextNumber);
    return lastConflictBefore(number, reads, writes).map(place -> place.claim);
  }

  /// Completes once a claim's turn has begun, or the claim is not in the queue. That may happen on
  /// the applier's thread, which must not block.
  public synchronized CompletableFuture<Void> turnOf(long id) {
    return find(id).map(place -> place.turn.copy()).orElse(completedFuture(null));
  }

  private synchronized Optional<Place> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }
}
