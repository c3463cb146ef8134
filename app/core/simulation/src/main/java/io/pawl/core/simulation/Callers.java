// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.core.simulation.Timeline.Activity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Knows on whose behalf each thread is running the application's code. That activity, such as an
/// action or a watch, is the *caller* of any transaction or read that the code starts.
final class Callers {
  private final Timeline timeline;

  /// Empty while a thread is running no activity's code.
  @SuppressWarnings("ThreadLocalUsage") // It ends with the run's threads.
  private final ThreadLocal<Optional<Activity>> current = ThreadLocal.withInitial(Optional::empty);

  /// The caller of each transaction or read that is in progress.
  private final Multiset<Optional<Activity>> callersOfOpenCalls = HashMultiset.create();

  /// Code of an application, which may throw one type of checked exception.
  interface Code<X extends Exception> {
    void run() throws X;
  }

  Callers(Timeline timeline) {
    this.timeline = timeline;
  }

  /// The activity whose code this thread is running.
  Optional<Activity> current() {
    return current.get();
  }

  /// Runs an application's code as part of an activity.
  <X extends Exception> void runAs(Optional<Activity> activity, Code<X> code) throws X {
    Optional<Activity> outer = current.get();
    current.set(activity);
    try {
      code.run();
    } finally {
      current.set(outer);
    }
  }

  /// Like [#runAs(Optional, Code)], for an activity that has only a name.
  <X extends Exception> void runAs(String name, Code<X> code) throws X {
    runAs(Optional.of(timeline.newActivity("test", Timeline.Kind.NOTE, name)), code);
  }

  /// Returns an executor whose tasks continue the activity that this thread is running now.
  Executor continuingOn(Executor executor) {
    Optional<Activity> activity = current();
    return task -> executor.execute(() -> runAs(activity, task::run));
  }

  /// Counts a call of the current caller as in progress, until it has an outcome.
  void onCallStarted(CompletableFuture<?> outcome) {
    Optional<Activity> activity = current();
    callersOfOpenCalls.add(activity);
    outcome.whenComplete((_, _) -> callersOfOpenCalls.remove(activity));
  }

  boolean currentHasCallInProgress() {
    return callersOfOpenCalls.contains(current());
  }
}
