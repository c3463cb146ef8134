// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.CallObserver;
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
  private final Pauses pauses;
  private final Predicate<Throwable> isExpected;
  private int watches;

  ApplicationObserver(
      World world, SimulatedNode node, Pauses pauses, Predicate<Throwable> isExpected) {
    this.world = world;
    this.node = node;
    this.pauses = pauses;
    this.isExpected = isExpected;
  }

  @Override
  public Executor onStart(Executor callbacks) {
    node.checkCaller();
    return world.callers().continuingOn(callbacks);
  }

  @Override
  public Runs onCall(CallMode mode, CompletableFuture<?> outcome) {
    if (!node.isRunning()) {
      return Runs.UNOBSERVED;
    }
    world.callers().onCallStarted(outcome);
    ObservedCall call = new ObservedCall(world, node, pauses, mode);
    outcome.whenComplete((value, thrown) -> onEnd(call, value, thrown));
    return call;
  }

  private void onEnd(ObservedCall call, @Nullable Object value, @Nullable Throwable thrown) {
    call.onOutcome(value, thrown);
    if (thrown instanceof Fault fault && fault.sentinel() == CoreError.OUTCOME_UNKNOWN) {
      node.unknownOutcomes().fire(node);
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
          world.callers().runAs(Optional.of(watch), () -> listener.onResult(result));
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
