// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.Lists;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The consensus behind a group of {@link InMemoryLog}s. It models what Raft guarantees, not how:
 * there is one committed log, and at most one leader, which needs a running majority.
 *
 * <p>All delays and choices come from the random generator, so a seed determines the whole run.
 */
public final class InMemoryCluster {
  private static final Duration MAX_REPLICATION_TIME = Duration.ofMillis(5);
  private static final Duration MAX_ELECTION_TIME = Duration.ofMillis(600);

  private final VirtualTime time;
  private final RandomGenerator random;
  private final List<Member> members;
  private final List<InMemoryLog> running = new ArrayList<>();
  private final List<Entry> committed = new ArrayList<>();
  private final List<Appended> uncommitted = new ArrayList<>();

  private Optional<InMemoryLog> leader = Optional.empty();
  private ClusterVersion version = ClusterVersion.INITIAL;
  private long term;

  /** A proposal in the log. The leader that appended it completes the result on applying it. */
  record Appended(Proposal proposal, InMemoryLog leader, CompletableFuture<Result> result) {}

  record Entry(LogPosition position, List<Appended> batch) {}

  public InMemoryCluster(VirtualTime time, RandomGenerator random, List<Member> members) {
    this.time = time;
    this.random = random;
    this.members = new ArrayList<>(members);
  }

  /**
   * Starts a process of a member, which applies the log from the applier's position on. Starting a
   * member that is already running creates a clone: both processes work, and share one vote.
   */
  public InMemoryLog start(Member member, Applier applier) {
    InMemoryLog log = new InMemoryLog(this, member, applier);
    running.add(log);
    log.scheduleApply();
    scheduleElection();
    return log;
  }

  /** Ends the current term. Any running member may win the next election. */
  public void deposeLeader() {
    leader = Optional.empty();
    scheduleElection();
  }

  private void scheduleElection() {
    within(MAX_ELECTION_TIME, this::elect);
  }

  private void elect() {
    if (leader.isPresent() || !hasQuorum()) {
      return;
    }
    List<InMemoryLog> candidates = running.stream().filter(this::isMember).toList();
    InMemoryLog winner = candidates.get(random.nextInt(candidates.size()));
    leader = Optional.of(winner);
    term++;
    // The winner has received some prefix of what its predecessor appended. The rest is lost.
    uncommitted.subList(random.nextInt(uncommitted.size() + 1), uncommitted.size()).clear();
    commit();
  }

  void transferLeadership(Set<String> candidates) {
    running.stream()
        .filter(log -> isMember(log) && candidates.contains(log.self().id()))
        .findFirst()
        .ifPresent(
            successor -> {
              commit();
              leader = Optional.of(successor);
              term++;
            });
  }

  private boolean hasQuorum() {
    long votes =
        running.stream().map(InMemoryLog::self).distinct().filter(members::contains).count();
    return 2 * votes > members.size();
  }

  boolean isMember(InMemoryLog log) {
    return members.contains(log.self());
  }

  CompletableFuture<Result> append(Proposal proposal) {
    if (proposal.command() instanceof Command.Upgrade upgrade) {
      if (!Set.copyOf(upgrade.members()).equals(Set.copyOf(Lists.transform(members, Member::id)))) {
        return completedFuture(new Result.Refused(LogError.MEMBERS_CHANGING, ""));
      }
      version = version.max(upgrade.target());
    }
    Appended appended = new Appended(proposal, leader.orElseThrow(), new CompletableFuture<>());
    uncommitted.add(appended);
    within(MAX_REPLICATION_TIME, this::commit);
    return appended.result();
  }

  /** Proposals that are waiting at the same time share an entry. */
  private void commit() {
    if (leader.isPresent() && !uncommitted.isEmpty()) {
      committed.add(new Entry(new LogPosition(term, commitIndex() + 1), List.copyOf(uncommitted)));
      uncommitted.clear();
      running.forEach(InMemoryLog::scheduleApply);
    }
  }

  Result join(Member node, ClusterVersion supported, boolean wasMember) {
    if (!members.contains(node)) {
      if (wasMember) {
        return new Result.Refused(LogError.MEMBER_REMOVED, node.id());
      }
      if (version.isAfter(supported)) {
        return new Result.Refused(CoreError.RELEASE_TOO_OLD, node.id());
      }
      members.add(node);
      checkLeader();
    }
    return new Result.Done(commitIndex(), 0);
  }

  Result remove(String id) {
    members.removeIf(member -> member.id().equals(id));
    checkLeader();
    return new Result.Done(commitIndex(), 0);
  }

  void stop(InMemoryLog log) {
    running.remove(log);
    checkLeader();
  }

  private void checkLeader() {
    if (!hasQuorum() || leader.filter(running::contains).filter(this::isMember).isEmpty()) {
      deposeLeader();
    }
  }

  /** Runs the action after a random delay. */
  void within(Duration maxDelay, Runnable action) {
    time.schedule(Duration.ofNanos(1 + random.nextLong(maxDelay.toNanos())), action);
  }

  VirtualTime time() {
    return time;
  }

  Optional<InMemoryLog> leader() {
    return leader;
  }

  List<Member> members() {
    return List.copyOf(members);
  }

  long term() {
    return term;
  }

  long commitIndex() {
    return committed.size();
  }

  Entry entry(long index) {
    return committed.get(Math.toIntExact(index - 1));
  }
}
