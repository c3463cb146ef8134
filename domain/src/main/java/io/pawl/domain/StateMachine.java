// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.fault.Sentinel;
import java.util.Optional;

/**
 * Decides on each request once, however often it arrives. The results are part of the replicated
 * state, so they survive restarts, snapshots and changes of the leader.
 *
 * <p>The state counts its requests: each new one gets the next revision. It remembers a result as
 * long as at most {@value #RESULT_RETENTION} requests have followed the revision in the id. A later
 * attempt is refused, because an earlier one may have taken effect, and newer changes may have
 * followed it.
 */
public final class StateMachine {
  public static final long RESULT_RETENTION = 1_000_000;

  /** How many revisions a stream of changes can go back. */
  public static final long CHANGE_RETENTION = 100_000;

  private static final int CLEANUP_INTERVAL = 1000;

  private StateMachine() {}

  /** Returns the result of the earlier attempt if there was one. Otherwise, decides now. */
  public static Result decide(State state, Proposal proposal) {
    return settled(state, proposal).orElseGet(() -> decide(state, proposal, state.revision() + 1));
  }

  /**
   * Returns the result of a proposal that must not be decided now: its guard no longer holds, or an
   * earlier attempt was decided. A rejected guard is not remembered, so the member can authorize
   * the request again and propose it under the same id.
   */
  public static Optional<Result> settled(State state, Proposal proposal) {
    return proposal.guard().holdsIn(state)
        ? earlierResult(state, proposal.id())
        : Optional.of(new Refused(Sentinel.AUTHORIZATION_STALE, ""));
  }

  /** Returns the result of an earlier attempt, or why it is not known. Empty if there was none. */
  public static Optional<Result> earlierResult(State state, RequestId id) {
    long revision = state.revision();
    if (id.seen() > revision) {
      return Optional.of(
          new Refused(
              Sentinel.INPUT_MALFORMED,
              "The request names revision %s, and the newest is %s."
                  .formatted(id.seen(), revision)));
    }
    if (id.seen() < revision - RESULT_RETENTION) {
      return Optional.of(
          new Refused(
              Sentinel.REQUEST_FORGOTTEN,
              "Requests that name revision %s are forgotten.".formatted(id.seen())));
    }
    return state.result(id).map(StoredResult::toResult);
  }

  private static Result decide(State state, Proposal proposal, long revision) {
    State scratch = new State(state);
    StoredResult stored = proposal.command().decide(scratch, revision);
    Result result = stored.toResult();
    if (result instanceof Refused refused && refused.sentinel() == Sentinel.KEY_REPLACED) {
      // The member encrypts the value under the new key, and retries with the same id.
      return result;
    }
    if (result instanceof Done) {
      state.putAll(scratch);
    }
    state.putResult(proposal.id(), stored);
    state.putRevision(revision);
    if (revision % CLEANUP_INTERVAL == 0) {
      state.removeChanges(
          revision - CHANGE_RETENTION - CLEANUP_INTERVAL, revision - CHANGE_RETENTION);
      // More than are added until the next time, so the table stays small.
      state.removeResults(RESULT_RETENTION, 2 * CLEANUP_INTERVAL);
    }
    return result;
  }
}
