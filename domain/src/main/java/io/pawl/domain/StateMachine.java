// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The replicated state machine: a pure function from a {@link State} and a log entry to results and
 * pending writes.
 *
 * <p>Each new proposal gets the next revision, and takes effect at most once however often it is
 * retried. Its result is part of the state, so deduplication survives restarts, snapshots and
 * leader changes. A result is retained for {@value #RESULT_RETENTION} revisions after the one in
 * its {@link RequestId}. A later retry is refused, because it can no longer be told from a first
 * attempt.
 */
public final class StateMachine {
  public static final long RESULT_RETENTION = 1_000_000;

  /** How many revisions a watch can go back, unless they changed very many values. */
  public static final long CHANGE_RETENTION = 100_000;

  private static final int CLEANUP_INTERVAL = 1000;

  /** Far more than a cluster is likely to commit between a backup and its restore. */
  private static final long REVISIONS_SKIPPED_BY_RESTORE = 1L << 32;

  private StateMachine() {}

  /**
   * Applies a log entry. Each proposal sees the effects of those before it.
   *
   * @return one result per proposal
   */
  public static List<Result> apply(State state, LogPosition position, List<Proposal> entry) {
    List<Result> results = new ArrayList<>();
    for (Proposal proposal : entry) {
      results.add(apply(state, proposal));
    }
    state.putApplied(position);
    return results;
  }

  /** Applies one proposal, without advancing the log position. */
  public static Result apply(State state, Proposal proposal) {
    return resultWithoutDeciding(state, proposal).orElseGet(() -> decide(state, proposal));
  }

  /**
   * Turns the state of a backup into the initial state of a new cluster. Clients may have seen
   * later revisions and epochs than the backup contains, so the revision jumps ahead and new keys
   * become active.
   *
   * @param origin the cluster that the backup was taken from
   * @param keepTokens whether the backup's tokens and secret IDs stay valid, although some may have
   *     been revoked since it was taken
   */
  public static void restore(
      State state, Command.Bootstrap keys, ClusterId origin, boolean keepTokens) {
    long last = state.revision();
    long revision = last + REVISIONS_SKIPPED_BY_RESTORE;
    KeyRules.restore(state, keys, origin, revision);
    if (!keepTokens) {
      state.tokens().removeCommitted();
      state.secretIds().removeCommitted();
    }
    state.changes().remove(last - 2 * CHANGE_RETENTION, last);
    state.putRevision(revision);
    state.putApplied(new LogPosition(1, 1));
  }

  /**
   * Returns the result of a proposal that must not be decided now: its guard no longer holds, its
   * command is gated, or an earlier attempt was decided. The first two are not remembered, so the
   * member can propose the request again under the same id.
   */
  public static Optional<Result> resultWithoutDeciding(State state, Proposal proposal) {
    return proposal.guard().holdsIn(state)
        ? gate(state, proposal).or(() -> earlierResult(state, proposal.id()))
        : Optional.of(new Refused(Sentinel.AUTHORIZATION_STALE, ""));
  }

  /** Refuses a proposal whose command or guard is newer than the cluster version. */
  public static Optional<Result> gate(State state, Proposal proposal) {
    ClusterVersion needed = proposal.since();
    if (needed.equals(ClusterVersion.INITIAL) || !needed.isAfter(state.clusterVersion())) {
      return Optional.empty();
    }
    return Optional.of(
        new Refused(
            Sentinel.UPGRADE_REQUIRED,
            "The request needs cluster version %s, but the cluster is at %s."
                .formatted(needed, state.clusterVersion())));
  }

  /**
   * Returns the result of an earlier attempt, or a refusal if the id is outside the retained range.
   * Empty if there certainly was no earlier attempt.
   */
  public static Optional<Result> earlierResult(State state, RequestId id) {
    long revision = state.revision();
    if (id.seenRevision() > revision) {
      return Optional.of(
          new Refused(
              Sentinel.INPUT_MALFORMED,
              "The idempotency key refers to revision %s, but the latest is %s."
                  .formatted(id.seenRevision(), revision)));
    }
    if (id.seenRevision() < revision - RESULT_RETENTION) {
      return Optional.of(
          new Refused(
              Sentinel.REQUEST_FORGOTTEN,
              "Results from revision %s are no longer retained.".formatted(id.seenRevision())));
    }
    return state.results().get(id).map(StoredResult::toResult);
  }

  /** Whether a write would remove stored rows if it were decided next. */
  public static boolean removesRows(State state, Command.Write write) {
    State scratch = state.fork();
    return write.decide(scratch, state.revision() + 1) instanceof Done
        && scratch.pendingWrites().containsValue(Optional.empty());
  }

  private static Result decide(State state, Proposal proposal) {
    long revision = state.revision() + 1;
    State scratch = state.fork();
    StoredResult stored = proposal.command().decide(scratch, revision);
    Result result = stored.toResult();
    if (result instanceof Refused refused && refused.sentinel() == Sentinel.KEY_REPLACED) {
      // Not remembered: the member encrypts the value under the new key, and retries with this id.
      return result;
    }
    if (result instanceof Done) {
      state.merge(scratch);
    }
    state.results().put(proposal.id(), stored);
    state.putRevision(revision);
    if (revision % CLEANUP_INTERVAL == 0) {
      cleanUp(state, revision);
    }
    return result;
  }

  private static void cleanUp(State state, long revision) {
    long expired = revision - CHANGE_RETENTION;
    state.changes().remove(expired - CLEANUP_INTERVAL, expired);
    // A scan misses the results of the current entry, so the bound must exclude them too.
    // Removing more results than an interval adds lets the cleanup catch up with a backlog.
    state
        .results()
        .removeBefore(state.committedRevision() - RESULT_RETENTION, 2 * CLEANUP_INTERVAL);
  }
}
