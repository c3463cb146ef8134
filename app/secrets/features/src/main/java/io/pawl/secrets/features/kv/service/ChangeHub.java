// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.Lists;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.State;
import io.pawl.ports.support.AsyncSemaphore;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.features.kv.service.ChangeCache.Segment;
import io.pawl.secrets.server.pipeline.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does the work that all the {@linkplain ChangeFeed feeds} of a member have in common, once. Two
 * loops run while there are feeds. The dispatcher reads each commit and wakes the feeds whose
 * prefix it matches. The ticker passes a read barrier every second, and then either wakes idle
 * feeds for a heartbeat or ends them all. Thread-safe.
 */
public final class ChangeHub {
  private static final Duration TICK = Duration.ofSeconds(1);

  /** With more idle feeds than this, heartbeats become less frequent instead of more costly. */
  private static final int HEARTBEATS_PER_TICK = 2000;

  private final State state;
  private final Supplier<CompletableFuture<?>> nextCommit;
  private final Supplier<CompletableFuture<Boolean>> readBarrier;
  private final Scheduler scheduler;
  private final ChangeCache cache;

  private final AsyncSemaphore cachedReads = new AsyncSemaphore(16);
  private final AsyncSemaphore storeReads = new AsyncSemaphore(1);

  /** The idle feeds. Nothing that they have yet to read matches their prefix, up to the head. */
  private final PrefixIndex<CompletableFuture<Long>> idle = new PrefixIndex<>();

  private volatile long head;
  private CompletableFuture<Void> nextOutage = new CompletableFuture<>();
  private boolean isDispatching;
  private boolean isTicking;

  /**
   * Creates a hub, which does nothing until a feed uses it.
   *
   * @param nextCommit completes when the store next changes
   */
  public ChangeHub(
      State state,
      Supplier<CompletableFuture<?>> nextCommit,
      Supplier<CompletableFuture<Boolean>> readBarrier,
      Scheduler scheduler) {
    this.state = state;
    this.nextCommit = nextCommit;
    this.readBarrier = readBarrier;
    this.scheduler = scheduler;
    this.cache = new ChangeCache(state);
  }

  /** Fails when this member next loses the quorum, or cannot read its changes. */
  synchronized CompletableFuture<Void> nextOutage() {
    return nextOutage;
  }

  /**
   * Runs a feed's read when its turn comes. Only a few are in flight, so other requests never queue
   * behind thousands of them. Those that need the store have a queue of their own, so they do not
   * delay feeds that are up to date.
   */
  <T> CompletableFuture<T> inTurn(Context.Stream context, long after, Supplier<T> read) {
    start();
    AsyncSemaphore turns = after >= head || cached(after).isPresent() ? cachedReads : storeReads;
    CompletableFuture<Void> turn = turns.acquire();
    context.cancelOnDisconnect(turn);
    // Not context.blocking, where the turn would be held up by the principal's other requests.
    return context
        .resume(turn)
        .thenRun(context::requireClient)
        .thenCompose(acquired -> context.resume(scheduler.blocking(read)))
        .whenComplete(
            (result, failure) -> {
              if (!turn.isCancelled()) {
                turns.release();
              }
            });
  }

  /** The changes after a revision, or empty if none have been dispatched. May block. */
  Optional<Segment> read(long after) {
    return after < head ? Optional.of(cache.get(after, () -> head)) : Optional.empty();
  }

  /** Like {@link #read}, but also empty if that would take a scan. */
  Optional<Segment> cached(long after) {
    return after < head ? cache.getIfPresent(after) : Optional.empty();
  }

  /**
   * Waits for a matching change, a heartbeat or an outage. A disconnect cancels the wait.
   *
   * @return a revision up to which nothing matched, or empty if there is more to read first
   */
  synchronized Optional<CompletableFuture<Long>> awaitChange(
      Context.Stream context, String prefix, long after) {
    start();
    if (after < head) {
      return Optional.empty();
    }
    CompletableFuture<Long> wakeup = new CompletableFuture<>();
    idle.add(prefix, wakeup);
    var unused =
        wakeup.whenComplete(
            (unmatched, cancellation) -> {
              if (cancellation != null) {
                forget(wakeup);
              }
            });
    context.cancelOnDisconnect(wakeup);
    return Optional.of(wakeup);
  }

  private synchronized void forget(CompletableFuture<Long> wakeup) {
    idle.remove(wakeup);
  }

  private synchronized void start() {
    if (!isTicking) {
      tick();
    }
    if (!isDispatching) {
      // Skip to the current revision. No feed is idle, so none needs a wakeup for earlier ones.
      head = state.revision();
      dispatch();
    }
  }

  private synchronized void dispatch() {
    isDispatching = true;
    // Taken before the read, so that a commit during the read is not missed.
    CompletableFuture<?> commit = nextCommit.get();
    var unused =
        scheduler
            .blocking(this::dispatchSegment)
            .thenCompose(isLast -> isLast ? commit.thenRun(() -> {}) : completedFuture(null))
            .whenComplete((done, failure) -> continueDispatching(failure));
  }

  /** Dispatches one segment, and returns whether the dispatcher has caught up. */
  private boolean dispatchSegment() {
    long after = head;
    long newest = state.revision();
    if (after == newest) {
      return true;
    }
    Segment segment = cache.get(after, () -> newest);
    List<String> names = Lists.transform(segment.events(), FeedEvent::key);
    List<CompletableFuture<Long>> matching;
    synchronized (this) {
      matching = idle.removeMatching(names);
      head = segment.through();
    }
    matching.forEach(wakeup -> wakeup.complete(after));
    return segment.through() == newest;
  }

  private synchronized void continueDispatching(@Nullable Throwable failure) {
    isDispatching = false;
    if (failure != null) {
      endFeeds(failure);
    } else if (isTicking) {
      dispatch();
    }
  }

  private synchronized void tick() {
    isTicking = true;
    var unused =
        scheduler
            .after(TICK)
            .thenCompose(elapsed -> readBarrier.get())
            .whenComplete((hasQuorum, failure) -> continueTicking(failure == null && hasQuorum));
  }

  private synchronized void continueTicking(boolean hasQuorum) {
    isTicking = false;
    if (!hasQuorum) {
      endFeeds(LogError.NO_LEADER.fault("This member cannot catch up with a quorum."));
    } else if (!idle.isEmpty()) {
      tick();
      wakeOldest(HEARTBEATS_PER_TICK);
    }
  }

  private synchronized void endFeeds(Throwable reason) {
    nextOutage.completeExceptionally(reason);
    nextOutage = new CompletableFuture<>();
    wakeOldest(Integer.MAX_VALUE);
  }

  /** Wakes the feeds that have been idle longest. This is quick: each only queues for its turn. */
  private synchronized void wakeOldest(int limit) {
    // Read once: a woken feed may restart the dispatcher, which moves the head.
    long unmatched = head;
    idle.removeOldest(limit).forEach(wakeup -> wakeup.complete(unmatched));
  }
}
