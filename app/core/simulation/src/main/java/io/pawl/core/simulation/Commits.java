// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.simulation.Timeline.Activity;
import io.pawl.core.simulation.Timeline.Mark;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// The commits of the application on all nodes. A caller may never learn what became of its commit,
/// but the simulation sees every member apply the log. It can therefore say whether a commit in
/// doubt took effect, and whose commit caused a conflict.
final class Commits {
  /// The commits that may still take effect, in the order of their start.
  private final Map<RequestId, Commit> pending = new LinkedHashMap<>();

  /// The commits that have taken effect.
  private final NavigableMap<Long, Commit> byRevision = new TreeMap<>();

  private final List<Waiter> waiters = new ArrayList<>();

  /// The writes that one run of a transaction has proposed.
  ///
  /// @param revision completes once the commit has taken effect
  record Commit(RequestId id, Activity call, WrittenRows rows, CompletableFuture<Long> revision) {

    boolean hasTakenEffect() {
      return revision.isDone();
    }

    Optional<Change> changeIn(Footprint keys) {
      return rows.firstKeyIn(keys).map(key -> new Change(this, key));
    }
  }

  /// A commit's write to one row.
  record Change(Commit commit, Bytes key) {

    String row() {
      return commit.rows().nameOf(key);
    }

    String writer() {
      return commit.call().callerName();
    }
  }

  private record Waiter(Footprint keys, CompletableFuture<Change> change) {}

  Commit start(RequestId id, Activity call, WrittenRows rows) {
    Commit commit = new Commit(id, call, rows, new CompletableFuture<>());
    pending.put(id, commit);
    return commit;
  }

  /// Forgets a commit that can no longer take effect.
  void discard(Commit commit) {
    pending.remove(commit.id());
  }

  /// Learns whether a proposal has taken effect, when the first member has applied its entry.
  /// Proposals other than the application's pending commits are ignored.
  ///
  /// @param state the state of that member, which stores the proposal's result
  void onApplied(Proposal proposal, State state) {
    Commit commit = pending.get(proposal.id());
    if (commit == null) {
      return;
    }
    Optional<Result> result = StateMachine.earlierResult(state, commit.id());
    if (result.isPresent() && result.get() instanceof Result.Done done) {
      onEffect(commit, done.revision());
    }
  }

  private void onEffect(Commit commit, long revision) {
    pending.remove(commit.id());
    byRevision.put(revision, commit);
    commit.call().record(Mark.COMMIT, "commits", () -> " " + commit.rows().describe());
    commit.revision().complete(revision);
    waiters.removeIf(waiter -> waiter.change().isDone());
    waiters.forEach(waiter -> commit.changeIn(waiter.keys()).ifPresent(waiter.change()::complete));
  }

  /// Returns the first change to any of these keys after a revision.
  Optional<Change> firstChangeAfter(long revision, Footprint keys) {
    return firstChange(byRevision.tailMap(revision, false).values().stream(), keys);
  }

  /// Like [#firstChangeAfter], but completes later if there has been no such change yet.
  CompletableFuture<Change> awaitChangeAfter(long revision, Footprint keys) {
    CompletableFuture<Change> change = new CompletableFuture<>();
    firstChangeAfter(revision, keys)
        .ifPresentOrElse(change::complete, () -> waiters.add(new Waiter(keys, change)));
    return change;
  }

  /// Returns the oldest change to any of these keys that is still being committed.
  Optional<Change> firstPendingChange(Footprint keys) {
    return firstChange(pending.values().stream(), keys);
  }

  private static Optional<Change> firstChange(Stream<Commit> commits, Footprint keys) {
    return commits.flatMap(commit -> commit.changeIn(keys).stream()).findFirst();
  }
}
