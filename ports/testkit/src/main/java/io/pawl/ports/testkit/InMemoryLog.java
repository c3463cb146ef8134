// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.key.DekId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.testkit.InMemoryCluster.Appended;
import io.pawl.ports.testkit.InMemoryCluster.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * One process of an {@link InMemoryCluster}, with switches that inject faults. Each process applies
 * the log at its own pace, so a follower is often ahead of the leader. The log is never compacted,
 * so taking a snapshot has no effect.
 */
public final class InMemoryLog implements RunningLog {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAX_LATENCY = Duration.ofMillis(5);

  /** Longer than the timeout, so that a proposal can commit after its sender has given up. */
  private static final Duration MAX_CONGESTED_LATENCY = TIMEOUT.multipliedBy(2);

  private static final Result NO_LEADER = new Result.Refused(LogError.NO_LEADER, "");

  private final InMemoryCluster cluster;
  private final Member self;
  private final Applier applier;
  private final List<Waiter> waiters = new ArrayList<>();

  private BiConsumer<Proposal, CompletableFuture<Result>> observer = (proposal, result) -> {};
  private long applied;
  private boolean isPaused;
  private boolean isCongested;
  private boolean losesResponses;
  private boolean isClosed;

  private record Waiter(long index, CompletableFuture<Boolean> barrier) {}

  InMemoryLog(InMemoryCluster cluster, Member self, Applier applier) {
    this.cluster = cluster;
    this.self = self;
    this.applier = applier;
    this.applied = applier.lastApplied().position().index();
  }

  /** While paused, this process applies no entries. It still votes, and may lead. */
  public void setPaused(boolean isPaused) {
    this.isPaused = isPaused;
    scheduleApply();
  }

  /** While congested, requests take up to four seconds to reach the leader, in any order. */
  public void setCongested(boolean isCongested) {
    this.isCongested = isCongested;
  }

  /** While set, the leader handles this process's requests, but its responses are dropped. */
  public void setLosesResponses(boolean losesResponses) {
    this.losesResponses = losesResponses;
  }

  /** Reports each call of {@link #propose}, whether or not the proposal is ever appended. */
  public void setObserver(BiConsumer<Proposal, CompletableFuture<Result>> observer) {
    this.observer = observer;
  }

  @Override
  public CompletableFuture<Result> propose(Proposal proposal) {
    CompletableFuture<Result> result =
        withTimeout(callLeader(() -> cluster.append(proposal), NO_LEADER), new Result.Unknown());
    observer.accept(proposal, result);
    return result;
  }

  @Override
  public CompletableFuture<Boolean> readBarrier() {
    CompletableFuture<Optional<Long>> readIndex =
        callLeader(() -> completedFuture(Optional.of(cluster.commitIndex())), Optional.empty());
    return withTimeout(
        readIndex.thenCompose(index -> index.map(this::whenApplied).orElse(completedFuture(false))),
        false);
  }

  @Override
  public CompletableFuture<Long> join(Member node, ClusterVersion supported, boolean wasMember) {
    return changeMembers(() -> cluster.join(node, supported, wasMember))
        .thenApply(Result.Done::revision);
  }

  @Override
  public CompletableFuture<Void> remove(String id) {
    return changeMembers(() -> cluster.remove(id)).thenAccept(done -> {});
  }

  @Override
  public CompletableFuture<?> transferLeadership(Set<String> candidates) {
    if (cluster.leader().equals(Optional.of(this))) {
      cluster.transferLeadership(candidates);
    }
    return completedFuture(null);
  }

  private CompletableFuture<Result.Done> changeMembers(Supplier<Result> change) {
    return withTimeout(callLeader(() -> completedFuture(change.get()), NO_LEADER), NO_LEADER)
        .thenApply(Result::orThrow);
  }

  /**
   * Runs a handler on the leader. Never completes if the response is lost.
   *
   * @param refusal the response if there is no leader, or it is deposed before the request arrives
   */
  private <T> CompletableFuture<T> callLeader(Supplier<CompletableFuture<T>> handler, T refusal) {
    Optional<InMemoryLog> target = cluster.leader();
    if (isClosed || target.isEmpty()) {
      return completedFuture(refusal);
    }
    CompletableFuture<T> response = new CompletableFuture<>();
    cluster.within(
        isCongested ? MAX_CONGESTED_LATENCY : MAX_LATENCY,
        () -> {
          boolean isAccepted = cluster.leader().equals(target) && cluster.isMember(this);
          CompletableFuture<T> handled = isAccepted ? handler.get() : completedFuture(refusal);
          handled.thenAccept(value -> cluster.within(MAX_LATENCY, () -> receive(response, value)));
        });
    return response;
  }

  private <T> void receive(CompletableFuture<T> response, T value) {
    if (!isClosed && !losesResponses) {
      response.complete(value);
    }
  }

  private <T> CompletableFuture<T> withTimeout(CompletableFuture<T> future, T fallback) {
    cluster.time().schedule(TIMEOUT, () -> future.complete(fallback));
    return future;
  }

  private CompletableFuture<Boolean> whenApplied(long index) {
    if (applied >= index) {
      return completedFuture(true);
    }
    Waiter waiter = new Waiter(index, new CompletableFuture<>());
    waiters.add(waiter);
    return waiter.barrier();
  }

  void scheduleApply() {
    cluster.within(MAX_LATENCY, this::applyNext);
  }

  private void applyNext() {
    if (isClosed || isPaused || applied == cluster.commitIndex()) {
      return;
    }
    Entry entry = cluster.entry(++applied);
    List<Result> results =
        applier.apply(
            new Applier.Entry(
                entry.position(), entry.batch().stream().map(Appended::proposal).toList()));
    for (int i = 0; i < results.size(); i++) {
      Appended appended = entry.batch().get(i);
      if (appended.leader().equals(this)) {
        appended.result().complete(results.get(i));
      }
    }
    List<Waiter> reached = waiters.stream().filter(waiter -> waiter.index() <= applied).toList();
    waiters.removeAll(reached);
    reached.forEach(waiter -> waiter.barrier().complete(true));
    scheduleApply();
  }

  /** A leader does not report itself until it has applied the entries of earlier terms. */
  @Override
  public Optional<Member> leader() {
    boolean isBehind =
        applied < cluster.commitIndex()
            && cluster.entry(applied + 1).position().term() < cluster.term();
    return cluster
        .leader()
        .filter(leader -> !isClosed && !(leader.equals(this) && isBehind))
        .map(InMemoryLog::self);
  }

  @Override
  public List<Member> members() {
    return cluster.members();
  }

  @Override
  public Optional<String> problem() {
    return Optional.empty();
  }

  @Override
  public Status status() {
    MemberRole role =
        cluster.leader().equals(Optional.of(this)) ? MemberRole.LEADER : MemberRole.FOLLOWER;
    long committed = cluster.commitIndex();
    return new Status(
        cluster.isMember(this) ? role : MemberRole.JOINING,
        cluster.term(),
        applied,
        committed,
        new LogPosition(cluster.term(), committed));
  }

  @Override
  public void compact() {}

  /** Entries are not encrypted. */
  @Override
  public void scrub(IntConsumer pace) {
    // There are no files.
  }

  @Override
  public boolean needsKey(DekId key) {
    return false;
  }

  @Override
  public CompletableFuture<LogPosition> takeSnapshot() {
    return completedFuture(applier.lastApplied().position());
  }

  @Override
  public void close() {
    isClosed = true;
    cluster.stop(this);
  }

  Member self() {
    return self;
  }
}
