// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.call.Phase.CatchingUp;
import io.pawl.core.internal.replica.call.Phase.Committing;
import io.pawl.core.internal.replica.call.Phase.Confirming;
import io.pawl.core.internal.replica.call.Phase.Delivering;
import io.pawl.core.internal.replica.call.Phase.Ended;
import io.pawl.core.internal.replica.call.Phase.Failing;
import io.pawl.core.internal.replica.call.Phase.Idle;
import io.pawl.core.internal.replica.call.Phase.Queueing;
import io.pawl.core.internal.replica.call.Phase.Running;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;

/**
 * A transaction or a read, as a value. {@link #next} is a pure function from a state and an event
 * to the next state. ADR 0119 has the diagram. Two rules make a call safe:
 *
 * <ul>
 *   <li>The function runs again only once its last run is certain never to commit. After a lost
 *       response, an election or a key rotation, the next attempt proposes the same run.
 *   <li>A run that has skipped the read barrier (ADR 0112) may have read stale rows. A commit
 *       confirms it, since the commit rule checks every read. Any other outcome needs a barrier
 *       before it may reach the caller.
 * </ul>
 *
 * @param isCurrent whether the latest run has started on a state that needs no such confirmation
 * @param losses how many runs have lost to another transaction's commit
 */
record TransactionState<T>(Phase<T> phase, boolean isCurrent, int losses) {
  /** For fewer losses, a short backoff is cheaper than a claim, which takes a log entry. */
  static final int LOSSES_PER_CLAIM = 3;

  static <T> TransactionState<T> initial() {
    return new TransactionState<>(new Idle<>(), /* isCurrent= */ false, /* losses= */ 0);
  }

  /**
   * Handles an event.
   *
   * @throws IllegalStateException if the event cannot occur in this phase
   */
  TransactionState<T> next(Event<T> event) {
    if (phase instanceof Ended || event instanceof Event.CallEnded) {
      return to(new Ended<>());
    } else if (phase instanceof Committing<T> committing) {
      return whileCommitting(committing.run(), event);
    } else if (event instanceof Event.AttemptFailed) {
      return to(new Idle<>());
    } else if (phase instanceof Idle && event instanceof Event.AttemptStarted<T> started) {
      return run(started.isCurrent());
    } else if (phase instanceof Running) {
      return whileRunning(event);
    } else if (phase instanceof Confirming<T> confirming && event instanceof Event.Confirmed) {
      return to(new Delivering<>(confirming.result()));
    } else if (isAtBarrier() && event instanceof Event.CaughtUp) {
      return run(/* isCurrent= */ true);
    } else if (phase instanceof Queueing && event instanceof Event.TurnBegan) {
      return run(isCurrent);
    }
    throw unexpected(event);
  }

  private boolean isAtBarrier() {
    return phase instanceof CatchingUp || phase instanceof Confirming;
  }

  private TransactionState<T> whileRunning(Event<T> event) {
    if (event instanceof Event.Returned<T> returned) {
      return isCurrent
          ? to(new Delivering<>(returned.result()))
          : to(new Confirming<>(returned.result(), returned.readRowsChanged()));
    } else if (event instanceof Event.Wrote<T> wrote) {
      return to(new Committing<>(wrote.run()));
    } else if (event instanceof Event.HeldBack<T> heldBack) {
      return to(new Queueing<>(heldBack.keys()));
    }
    return discardRun(event);
  }

  private TransactionState<T> whileCommitting(PendingRun<T> run, Event<T> event) {
    if (event instanceof Event.Committed) {
      return to(new Delivering<>(run.result()));
    } else if (event instanceof Event.AttemptFailed || event instanceof Event.AttemptStarted) {
      return this; // The run may have committed.
    }
    return discardRun(event);
  }

  /** Handles the events that show that a run will never commit. */
  private TransactionState<T> discardRun(Event<T> event) {
    if (event instanceof Event.Lost<T> lost) {
      Phase<T> next =
          (losses + 1) % LOSSES_PER_CLAIM == 0
              ? new Queueing<>(WantedKeys.covering(lost.changes()))
              : new Failing<>(conflict());
      return new TransactionState<>(next, isCurrent, losses + 1);
    } else if (event instanceof Event.Refused<T> refused) {
      // On current rows, the function might stay within a limit, or not write to a full store.
      return isCurrent ? to(new Failing<>(refused.fault())) : to(new CatchingUp<>());
    }
    throw unexpected(event);
  }

  /** Makes the call back off, and run its function again. */
  static Fault conflict() {
    return CoreError.TRANSACTION_CONFLICT.fault("Another transaction has used the same rows.");
  }

  private TransactionState<T> run(boolean isCurrent) {
    return new TransactionState<>(new Running<>(), isCurrent, losses);
  }

  private TransactionState<T> to(Phase<T> next) {
    return new TransactionState<>(next, isCurrent, losses);
  }

  /** Names only the classes, because a phase or an event may contain a secret. */
  private IllegalStateException unexpected(Event<T> event) {
    return new IllegalStateException(
        "%s cannot occur while a transaction is %s."
            .formatted(event.getClass().getSimpleName(), phase.getClass().getSimpleName()));
  }
}
