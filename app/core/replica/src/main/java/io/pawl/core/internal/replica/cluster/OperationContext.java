// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.ports.system.Scheduler;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// What an operation on keys or members can do. An *operation*, such as the retirement of a key, is
/// an ordinary method. It runs on a [thread of its own][Scheduler#fork], and waits for each of its
/// steps through this class. It follows three rules:
///
/// - **It must be safe to run again from its start,** because that is how it is retried.
/// - **It can end at any wait.** Once its call has ended, or the replica of its job is closed, each
///   wait throws [CancellationException], which frees the thread and prevents any further step.
/// - **It holds no lock,** because a simulation runs other tasks while it waits.
public final class OperationContext {
  private final Consensus consensus;
  private final Sender sender;
  private final Scheduler scheduler;
  private final CompletableFuture<?> end;

  /// Sends an operation's changes. A call's sender also records that they may have taken effect.
  public interface Sender {
    CompletableFuture<Result> propose(Command command);

    /// Takes a step of a membership change, which is not a proposal.
    default CompletableFuture<Void> changeMembers(Supplier<CompletableFuture<Void>> step) {
      return step.get();
    }
  }

  /// @param end cancels the operation when it completes
  public OperationContext(
      Consensus consensus, Sender sender, Scheduler scheduler, CompletableFuture<?> end) {
    this.consensus = consensus;
    this.sender = sender;
    this.scheduler = scheduler;
    this.end = end;
  }

  /// What this member has applied.
  public State state() {
    return consensus.state();
  }

  public ClusterView cluster() {
    return consensus.cluster();
  }

  /// Commits a command, or throws its refusal. However often a call is retried, at most one of its
  /// proposals takes effect.
  @CanIgnoreReturnValue
  public Result.Done propose(Command command) {
    return await(sender.propose(command)).orThrow();
  }

  /// Takes one step of a member's removal. If it fails for lack of a leader, or because the removal
  /// is still under way, the member may yet be removed.
  public void removeMember(String id) {
    await(sender.changeMembers(() -> cluster().remove(id)));
  }

  /// Waits until this member has applied every acknowledged write, or throws `NO_LEADER`.
  public void barrier() {
    await(consensus.catchUp());
  }

  /// Runs a step that may use the KEK. These steps share a small pool, so that a burst of
  /// operations cannot flood a key service.
  public <T> T withKek(Supplier<T> step) {
    return await(
        scheduler.blocking(() -> {
          requireNotCanceled();
          return step.get();
        }));
  }

  /// Returns a future's value, or throws its failure without a wrapper.
  @CanIgnoreReturnValue
  public <T> T await(CompletableFuture<T> future) {
    scheduler.waitFor(CompletableFuture.anyOf(future, end));
    requireNotCanceled();
    return switch (future.state()) {
      case SUCCESS -> future.resultNow();
      case FAILED -> {
        Throwables.throwIfUnchecked(future.exceptionNow());
        throw new CompletionException(future.exceptionNow());
      }
      // The wait ends before the future has completed only if the scheduler is closed.
      case CANCELLED, RUNNING -> throw new CancellationException("The node is stopping.");
    };
  }

  private void requireNotCanceled() {
    if (end.isDone()) {
      throw new CancellationException("The operation was canceled.");
    }
  }
}
