// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Makes the calls of a procedure that needs several, such as a rekey, and waits for each. Every
/// call has its own timeout, so the procedure may take any length of time while it makes progress.
///
/// These are ordinary blocking calls. Once the procedure is canceled, or its thread is interrupted,
/// the current call fails, and so does any later one before it starts.
final class CallSequence {
  private final Calls calls;
  private final CompletableFuture<Throwable> cancellation = new CompletableFuture<>();

  CallSequence(Calls calls) {
    this.calls = calls;
  }

  /// See [Calls#run(Operation)].
  @CanIgnoreReturnValue
  <T> T run(Operation<T> operation) {
    return run(Set.of(), operation);
  }

  /// See [Calls#run(Set, Operation)].
  @CanIgnoreReturnValue
  <T> T run(Set<Sentinel> transients, Operation<T> operation) {
    return calls.await(cancellation, blocking -> blocking.run(transients, operation));
  }

  /// See [Calls#runLong].
  @CanIgnoreReturnValue
  <T> T runLong(Set<Sentinel> transients, Operation<T> operation) {
    return calls.await(cancellation, blocking -> blocking.runLong(transients, operation));
  }

  void cancel() {
    cancellation.complete(CoreError.INTERRUPTED.fault("The call was canceled."));
  }
}
