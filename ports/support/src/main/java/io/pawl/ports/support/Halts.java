// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Reports a *halt*: a failure after which a node cannot continue. The thread that fails converts
/// its exception with [#faultOf], and completes a future on which a [listener][#listen] waits.
public final class Halts {
  private Halts() {}

  /// Calls the listener once `reason` completes, unless that future is canceled. The listener runs
  /// on its own thread, so it may wait for the thread that has failed. The listener's thread starts
  /// now, because the failure may be that no more threads can be started.
  public static void listen(
      ThreadOwner threads, CompletableFuture<Fault> reason, Consumer<Fault> listener) {
    threads.start(ThreadRole.HALT, () -> await(reason, listener));
  }

  private static void await(CompletableFuture<Fault> reason, Consumer<Fault> listener) {
    Fault fault;
    try {
      fault = reason.join();
    } catch (CancellationException closed) {
      return;
    }
    listener.accept(fault);
  }

  /// Converts a failure to a fault. A [Fault] is returned unchanged. Anything else is reported as a
  /// bug, unless memory or threads have run out.
  public static Fault faultOf(Throwable failure) {
    if (failure instanceof Fault fault) {
      return fault;
    }
    boolean isOutOfMemory =
        Throwables.getCausalChain(failure).stream().anyMatch(OutOfMemoryError.class::isInstance);
    return new Fault(
        isOutOfMemory ? CoreError.OUT_OF_MEMORY : CoreError.INTERNAL_ERROR, failure + ".", failure);
  }
}
