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

/// Follows the application's calls and watches in one process. It adds them to the timeline, and
/// fails the run if a watch ends unexpectedly. Each transaction or read gets an [ObservedCall].
final class ApplicationObserver implements CallObserver {

  private final World world;
  private final SimulatedNode node;
  private final Pauses pauses;
  private final Predicate<Throwable> isExpected;
  private int watchesOpened;

  /// @param isExpected whether the test is [expecting][Simulation#expecting] an exception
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
      node.outcomeUnknown().fire(node);
    }
  }

  @Override
  public <T> WatchListener<T> onWatch(WatchListener<T> listener) {
    node.checkCaller();
    watchesOpened++;
    Activity watch = world.timeline().newActivity(node, Kind.WATCH, "watch " + watchesOpened);
    return new WatchListener<>() {
      @Override
      public void onResult(T result) throws Exception {
        watch.record(Mark.MOMENT, "delivers " + Timeline.describe(result));
        try {
          world.callers().runAs(Optional.of(watch), () -> listener.onResult(result));
        } catch (AssertionError e) {
          // If the node crashed while the listener ran, the watch has already ended, and would not
          // report the listener's failed assertion.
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

  /// Fails the run, unless the failure is harmless. A [Fault] is harmless after the process has
  /// exited, because a listener's calls must fail then. Any other exception must be expected.
  @Override
  public void onWatchFailure(Throwable failure) {
    boolean isHarmless = failure instanceof Fault ? !node.isRunning() : isExpected.test(failure);
    if (!isHarmless) {
      world.fail(new AssertionError("A watch has ended with " + failure, failure));
    }
  }
}
