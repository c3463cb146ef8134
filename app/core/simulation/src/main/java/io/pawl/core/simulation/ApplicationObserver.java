// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.CallObserver;
import io.pawl.core.internal.replica.call.RunningWatch;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds the calls and the watches of one process to the timeline, and checks how they end. */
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
  public void onCall(CallMode mode, CompletableFuture<?> outcome) {
    node.checkCaller();
    if (node.isRunning()) {
      var unused = outcome.whenComplete((value, thrown) -> onEnd(mode, value, thrown));
    }
  }

  private void onEnd(CallMode mode, @Nullable Object value, @Nullable Throwable thrown) {
    String call =
        switch (mode) {
          case TRANSACT -> "a transaction";
          case READ -> "a read";
          case READ_STALE -> "a stale read";
        };
    world.record(node, "   " + call + " " + Timeline.describeEnd(value, thrown));
    if (thrown instanceof Fault fault && fault.sentinel() == CoreError.OUTCOME_UNKNOWN) {
      node.unknownOutcomes().fire(node);
    }
  }

  @Override
  public <T> RunningWatch.Listener<T> onWatch(RunningWatch.Listener<T> listener) {
    node.checkCaller();
    watches++;
    String name = "watch " + watches;
    return new RunningWatch.Listener<>() {
      @Override
      public void onResult(T result) throws Exception {
        world.record(node, name + " delivers " + Timeline.describe(result));
        try {
          listener.onResult(result);
        } catch (AssertionError e) {
          // The watch would not report this if its node has crashed meanwhile.
          onWatchFailure(e);
          throw e;
        }
      }

      @Override
      public void onStale(Fault reason) throws Exception {
        world.record(node, name + " is stale because of " + reason.sentinel());
        listener.onStale(reason);
      }

      @Override
      public void onFailure(Throwable cause) throws Exception {
        if (node.isRunning()) {
          world.record(node, name + " " + Timeline.describeEnd(null, cause));
        }
        listener.onFailure(cause);
      }
    };
  }

  /** A listener's calls must fail once its process has exited, so that is no sign of a bug. */
  @Override
  public void onWatchFailure(Throwable failure) {
    if (failure instanceof Fault ? node.isRunning() : !isExpected.test(failure)) {
      world.fail(new AssertionError("A watch has ended with " + failure, failure));
    }
  }
}
