// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.CallObserver;
import io.pawl.core.internal.replica.call.CallObserver.Discard;
import io.pawl.core.internal.replica.call.WatchListener;
import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Adds the calls and the watches of one process to the timeline, and checks how they end.
final class ApplicationObserver implements CallObserver {

  private final World world;
  private final SimulatedNode node;
  private final Predicate<Throwable> isExpected;
  private int watches;

  ApplicationObserver(World world, SimulatedNode node, Predicate<Throwable> isExpected) {
    this.world = world;
    this.node = node;
    this.isExpected = isExpected;
  }

  @Override
  public Executor onStart(Executor callbacks) {
    node.checkCaller();
    return world.continuingOn(callbacks);
  }

  @Override
  public Runs onCall(CallMode mode, CompletableFuture<?> outcome) {
    if (!node.isRunning()) {
      return Runs.UNOBSERVED;
    }
    world.track(outcome);
    Activity call = world.timeline().startCall(node, mode, world.caller());
    outcome.whenComplete((value, thrown) -> onEnd(call, value, thrown));
    return new Reruns(call, world.nextCallReruns());
  }

  private void onEnd(Activity call, @Nullable Object value, @Nullable Throwable thrown) {
    call.recordEnd(value, thrown);
    if (thrown instanceof Fault fault && fault.sentinel() == CoreError.OUTCOME_UNKNOWN) {
      node.unknownOutcomes().fire(node);
    }
  }

  /// Records why a call's function runs again, and may force it to. A real node can discard a run
  /// without another writer, for example if it is short of memory, but far too rarely for a test to
  /// notice. A forced rerun takes no time, so it changes nothing else about a run.
  private static final class Reruns implements Runs {
    private final Activity call;
    private final boolean isForced;
    private int runs;
    private Optional<Discard> reason = Optional.empty();

    Reruns(Activity call, boolean isForced) {
      this.call = call;
      this.isForced = isForced;
    }

    @Override
    public void onRun() {
      if (++runs > 1) {
        call.record(
            Mark.RERUN,
            "runs its function again, "
                + reason.map(Reruns::explain).orElse("after a failed attempt"));
      }
      reason = Optional.empty();
    }

    @Override
    public boolean forcesRerun() {
      return isForced && runs == 1;
    }

    @Override
    public void onDiscard(Discard discard) {
      reason = Optional.of(discard);
    }

    private static String explain(Discard reason) {
      return switch (reason) {
        case CONFLICT -> "after a conflict";
        case ROWS_CLAIMED -> "after waiting for its turn";
        case ROWS_MAY_BE_STALE -> "because it may have read stale rows";
        case FORCED -> "as a node may at any time";
      };
    }
  }

  @Override
  public <T> WatchListener<T> onWatch(WatchListener<T> listener) {
    node.checkCaller();
    watches++;
    Activity watch = world.timeline().newActivity(node, Kind.WATCH, "watch " + watches);
    return new WatchListener<>() {
      @Override
      public void onResult(T result) throws Exception {
        watch.record(Mark.MOMENT, "delivers " + Timeline.describe(result));
        try {
          world.runAs(Optional.of(watch), () -> listener.onResult(result));
        } catch (AssertionError e) {
          // The watch would not report this if its node has crashed meanwhile.
          onWatchFailure(e);
          throw e;
        }
      }

      @Override
      public void onStale(Fault reason) throws Exception {
        watch.record(Mark.MOMENT, "is stale because of " + reason.sentinel());
        listener.onStale(reason);
      }

      @Override
      public void onFailure(Throwable cause) throws Exception {
        if (node.isRunning()) {
          watch.recordEnd(null, cause);
        }
        listener.onFailure(cause);
      }
    };
  }

  /// A listener's calls must fail once its process has exited, so that is no sign of a bug.
  @Override
  public void onWatchFailure(Throwable failure) {
    if (failure instanceof Fault ? node.isRunning() : !isExpected.test(failure)) {
      world.fail(new AssertionError("A watch has ended with " + failure, failure));
    }
  }
}
