// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.adapters.ratis.relay.Requests;
import io.pawl.ports.support.StackReserve;
import io.pawl.ports.support.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes reads linearizable on any member: obtains a read index from the leader, and waits until
/// this member has applied it.
///
/// Reads are grouped into *rounds*, each of which shares one request. One request is in flight at a
/// time. Reads that arrive in the meantime join the next round, because the leader may have chosen
/// the current round's index before a write that they must see.
///
/// A read's future completes with true once the read may proceed, and with false if the request
/// fails or the timeout passes.
final class ReadBarrier {
  private final Supplier<CompletableFuture<Long>> readIndex;
  private final AppliedIndex applied;
  private final long timeoutMillis;

  /// The round whose request has not been sent yet.
  @GuardedBy("this")
  private @Nullable CompletableFuture<Boolean> nextRound;

  @GuardedBy("this")
  private boolean isInFlight;

  /// @param readIndex requests a read index from the leader. Its future must eventually complete
  /// @param timeout measured from the first read of a round
  ReadBarrier(Supplier<CompletableFuture<Long>> readIndex, AppliedIndex applied, Duration timeout) {
    this.readIndex = readIndex;
    this.applied = applied;
    this.timeoutMillis = timeout.toMillis();
  }

  /// Waits until this member has applied every write that completed before this call.
  CompletableFuture<Boolean> await() {
    return joinNext().orElseGet(this::startRound);
  }

  boolean hasApplied(long index) {
    return applied.hasReached(index);
  }

  /// Waits for a read index that the caller already has. Such a read joins no round, so it does not
  /// have to wait until the thread that completes the round gets a CPU.
  CompletableFuture<Boolean> awaitApplied(long index) {
    if (hasApplied(index)) {
      return CompletableFuture.completedFuture(true);
    }
    CompletableFuture<Boolean> read = new CompletableFuture<>();
    applied.completeAt(index, read);
    return Timers.completeOnTimeout(read, false, timeoutMillis, TimeUnit.MILLISECONDS);
  }

  /// Returns a copy of the next round's future, unless there is no such round or it has timed out.
  private synchronized Optional<CompletableFuture<Boolean>> joinNext() {
    return Optional.ofNullable(nextRound)
        .filter(round -> !round.isDone())
        .map(CompletableFuture::copy);
  }

  private CompletableFuture<Boolean> startRound() {
    // This may be an application's thread with little stack left. If it overflowed while sending
    // the request, every later read would wait for that request.
    StackReserve.LARGE.require();
    CompletableFuture<Boolean> round = new CompletableFuture<>();
    synchronized (this) {
      Optional<CompletableFuture<Boolean>> startedMeanwhile = joinNext();
      if (startedMeanwhile.isPresent()) {
        return startedMeanwhile.get();
      }
      nextRound = round;
    }
    sendNext();
    // Set the timeout after sending, so that a round that completes immediately needs no timer.
    return Timers.completeOnTimeout(round, false, timeoutMillis, TimeUnit.MILLISECONDS).copy();
  }

  private void sendNext() {
    // Loop rather than recurse: a request can complete at once, for example by failing.
    for (var round = takeNext(); round != null; round = takeNext()) {
      CompletableFuture<Boolean> sent = round;
      CompletableFuture<Long> index = Requests.start(readIndex);
      if (!index.isDone()) {
        index.whenComplete((_, _) -> {
          // Serve this round first. Its callers often read again at once, and can then
          // share the next round with those who are waiting for it.
          try {
            completeWhenApplied(sent, index);
          } finally {
            clearInFlight();
            sendNext();
          }
        });
        return;
      }
      clearInFlight();
      completeWhenApplied(sent, index);
    }
  }

  /// Marks the next round as in flight, and returns it. Returns null if no round can be sent now.
  private synchronized @Nullable CompletableFuture<Boolean> takeNext() {
    if (isInFlight || nextRound == null) {
      return null;
    }
    CompletableFuture<Boolean> round = nextRound;
    nextRound = null;
    isInFlight = true;
    return round;
  }

  private synchronized void clearInFlight() {
    isInFlight = false;
  }

  private void completeWhenApplied(
      CompletableFuture<Boolean> round, CompletableFuture<Long> index) {
    if (index.isCompletedExceptionally()) {
      round.complete(false);
    } else {
      applied.completeAt(index.join(), round);
    }
  }
}
