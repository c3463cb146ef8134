// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static com.google.common.base.Preconditions.checkState;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.RequestId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// How a [Call] ends. Only its first outcome counts. Thread-safe.
///
/// A call is *in doubt* while a change has left this member, and may have taken effect. A call that
/// fails in that state reports `OUTCOME_UNKNOWN`. Any other failure promises that the call has had
/// no effect.
///
/// A timeout, a cancellation or a shutdown can end the call at any moment, even while another
/// thread is about to send a change. One lock therefore guards both the end and the doubt: either a
/// change is recorded before the end, or it never starts.
final class CallOutcome<T> {
  private final CompletableFuture<T> future = new CompletableFuture<>();

  /// Set under the lock.
  private volatile boolean hasEnded;

  /// The ID of a proposal that has taken effect, or may yet. Later attempts must reuse it.
  @GuardedBy("this")
  private Optional<RequestId> proposalInDoubt = Optional.empty();

  /// A change to the members is no proposal, and has no ID.
  @GuardedBy("this")
  private boolean isMembershipChangeInDoubt;

  /// Records a proposal that is about to be sent. Throws instead if the call has ended.
  synchronized void beginProposal(RequestId id) {
    requireNotEnded();
    proposalInDoubt = Optional.of(id);
  }

  /// Records which proposal is still in doubt after a refusal, if any.
  synchronized void setProposalInDoubt(Optional<RequestId> id) {
    proposalInDoubt = id;
  }

  synchronized Optional<RequestId> proposalInDoubt() {
    return proposalInDoubt;
  }

  /// Like [#beginProposal], for a change to the members. Returns whether one was in doubt already.
  synchronized boolean beginMembershipChange() {
    requireNotEnded();
    boolean wasInDoubt = isMembershipChangeInDoubt;
    isMembershipChangeInDoubt = true;
    return wasInDoubt;
  }

  synchronized void setMembershipChangeInDoubt(boolean isInDoubt) {
    isMembershipChangeInDoubt = isInDoubt;
  }

  synchronized boolean isInDoubt() {
    return proposalInDoubt.isPresent() || isMembershipChangeInDoubt;
  }

  /// Takes the arguments of [CompletableFuture#whenComplete].
  void complete(T value, @Nullable Throwable thrown) {
    if (thrown == null) {
      succeed(value);
    } else {
      fail(thrown);
    }
  }

  void succeed(T value) {
    if (tryEnd()) {
      future.complete(value);
    }
  }

  void fail(Throwable thrown) {
    if (tryEnd()) {
      Throwable cause = Failures.causeOf(thrown);
      future.completeExceptionally(isInDoubt() ? outcomeUnknown(cause) : cause);
    }
  }

  private synchronized boolean tryEnd() {
    boolean hadEnded = hasEnded;
    hasEnded = true;
    return !hadEnded;
  }

  /// Quotes only a fault, because another exception's message may contain a secret.
  private static Fault outcomeUnknown(Throwable cause) {
    String reason =
        cause instanceof Fault fault
            ? " The call ended with %s: %s".formatted(fault.sentinel(), fault.detail())
            : "";
    return CoreError.OUTCOME_UNKNOWN.fault(cause, "No attempt could be confirmed.%s", reason);
  }

  boolean hasEnded() {
    return hasEnded;
  }

  void requireNotEnded() {
    checkState(!hasEnded, "The call has already ended.");
  }

  /// Completes on one of Pawl's threads, so the application never gets this future.
  CompletableFuture<T> future() {
    return future;
  }

  /// Runs an action that does not block, once the call has ended.
  void onEnd(Runnable action) {
    // With whenComplete, each action would wrap a failure in an exception of its own.
    future.handle((_, _) -> {
      action.run();
      return action; // Unused.
    });
  }
}
