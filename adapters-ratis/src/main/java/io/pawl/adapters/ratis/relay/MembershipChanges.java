// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import com.google.common.collect.ImmutableList;
import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.adapters.ratis.replication.Followers;
import io.pawl.adapters.ratis.timing.Timeouts;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out membership changes on the leader. Thread-safe.
///
/// A change can take minutes, so no request waits for one. Each call of [#join] or [#remove]
/// compares the members with the caller's goal, starts the next change that is needed, and throws
/// `MEMBERS_CHANGING`. The caller retries until the goal is reached, even with another leader.
/// Removing the leader itself takes a leadership transfer, which counts as such a step.
///
/// Each change adds one member, removes one member, or updates one member's addresses. Ratis does
/// not complete a joint consensus that a failed leader left unfinished: the next leader drops the
/// old configuration. If two members changed at once, two leaders could then be elected in the same
/// term, and acknowledged entries could be lost.
///
/// Two other operations must be ordered with these changes, and therefore pass through this class:
/// an [upgrade][#admit] of the cluster version, and a [compaction][#whileNoNodeJoins]. It also
/// [transfers the leadership][#transferTo] on request, as it does before removing the leader.
final class MembershipChanges {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipChanges.class);

  /// A member that has not responded for this long is unreachable. Heartbeats are more frequent.
  private static final long UNREACHABLE_AFTER_MILLIS = 2_000;

  /// How long to wait for a quorum to respond before refusing a change.
  private static final long QUORUM_TIMEOUT_MILLIS = 1_000;

  /// Limits a leadership transfer to about the duration of an election, because writes are refused
  /// meanwhile.
  private static final long TRANSFER_TIMEOUT_MILLIS = 1_000;

  private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(10);

  /// How long a node must wait after its join has failed. A node that the leader cannot reach asks
  /// again at once, and would otherwise leave no time for any other change.
  private static final long JOIN_PAUSE_MILLIS = 2_000;

  private final RaftServer.Division division;
  private final Followers followers;

  private final Supplier<ClusterVersion> appliedVersion;
  private final ClientId clientId = ClientId.randomId();

  /// The change, election or transfer that this class started last. No other starts until it is
  /// done.
  private CompletableFuture<?> pending = CompletableFuture.completedFuture(null);

  /// The nodes that the last submitted change adds.
  private List<RaftPeer> pendingJoiners = List.of();

  private volatile @Nullable FailedChange lastFailed;
  private volatile boolean isCompacting;

  /// When each change that has yet to start was first requested, keyed by its target membership.
  private final Map<List<RaftPeer>, Long> requestedAtNanos = new HashMap<>();

  /// The highest version of any upgrade admitted in [#upgradeTerm]. It may not be applied yet.
  private ClusterVersion admittedVersion = ClusterVersion.INITIAL;

  private long upgradeTerm;

  /// A change that Ratis gave up on, and the nodes that it would have added.
  private record FailedChange(List<RaftPeer> joiners, Timestamp time) {
    boolean postpones(RaftPeer joiner) {
      return joiners.contains(joiner) && time.elapsedTimeMs() < JOIN_PAUSE_MILLIS;
    }
  }

  MembershipChanges(
      RaftServer.Division division, Followers followers, Supplier<ClusterVersion> appliedVersion) {
    this.appliedVersion = appliedVersion;
    this.division = division;
    this.followers = followers;
  }

  // Joining.

  /// Advances the process of adding a node by one step.
  ///
  /// @return the last committed index that the node has acknowledged, once it is a member
  /// @throws Fault if the change is still in progress or was refused
  synchronized long join(Applicant applicant) {
    List<RaftPeer> current = stableMembers();
    // All members must have the same priority, or Ratis would prefer some of them as the leader.
    RaftPeer joining =
        RaftPeer.newBuilder(RaftPeers.peer(applicant.member()))
            .setPriority(current.getFirst().getPriority())
            .build();
    for (RaftPeer existing : current) {
      if (existing.getId().equals(joining.getId())) {
        if (!hasSameAddresses(existing, joining)) {
          throw startChange(current, withAddresses(current, joining));
        }
        long committed = division.getRaftLog().getLastCommittedIndex();
        return Math.min(committed, followers.matchIndex(existing.getId()));
      }
    }
    requireAdmissible(applicant, current);
    FailedChange failed = lastFailed;
    if (failed != null && failed.postpones(joining)) {
      throw changeInProgress(current);
    }
    if (isCompacting) {
      throw LogError.MEMBERS_CHANGING.fault("The leader adds no node while it compacts its log.");
    }
    throw startChange(
        current, ImmutableList.<RaftPeer>builder().addAll(current).add(joining).build());
  }

  private void requireAdmissible(Applicant applicant, List<RaftPeer> current) {
    RaftMember node = applicant.member();
    if (applicant.wasMember()) {
      throw LogError.MEMBER_REMOVED.fault(
          "Member %s has been removed from the cluster or replaced.", node.id());
    }
    if (requiredVersion().isAfter(applicant.supported())) {
      throw CoreError.RELEASE_TOO_OLD.fault(
          "The cluster requires version %s, but %s supports only %s.",
          requiredVersion(), node.node(), applicant.supported());
    }
    requireFreeName(applicant, current);
  }

  /// Throws if a member has the applicant's name, or a name with the same slot. If that member is
  /// the applicant's unreachable predecessor, this first starts its removal.
  private void requireFreeName(Applicant applicant, List<RaftPeer> current) {
    RaftMember node = applicant.member();
    for (RaftPeer existing : current) {
      NodeName name = RaftPeers.member(existing).name();
      if (name.equals(node.name())) {
        Fault.throwIfPresent(
            Applicant.refusalToReplace(existing.getId().toString(), applicant.predecessors()));
        if (followers.millisAsLeader() < UNREACHABLE_AFTER_MILLIS) {
          // A new leader cannot tell yet which members are unreachable.
          throw changeInProgress(current);
        }
        if (isReachable(existing)) {
          throw LogError.NAME_IN_USE.fault(
              "%s is running at %s.", existing.getId(), existing.getAddress());
        }
        throw startChange(current, without(current, existing.getId()));
      }
      if (NodeId.of(name).slot().equals(NodeId.of(node.name()).slot())) {
        throw CoreError.SLOT_TAKEN.fault(
            "The node names %s and %s hash to the same slot.", name.value(), node.name().value());
      }
    }
  }

  // Upgrades.

  /// Refuses an upgrade if its member list is outdated, or the membership is changing. Once an
  /// upgrade is admitted, nodes that do not support its version can no longer join.
  synchronized Optional<Result> admit(Upgrade upgrade) {
    try {
      List<RaftPeer> current = stableMembers();
      Set<String> ids =
          current.stream().map(member -> member.getId().toString()).collect(Collectors.toSet());
      if (!ids.equals(Set.copyOf(upgrade.members()))) {
        throw changeInProgress(current);
      }
    } catch (Fault refusal) {
      return Optional.of(new Result.Refused(refusal.sentinel(), refusal.detail()));
    }
    admittedVersion = requiredVersion().max(upgrade.target());
    upgradeTerm = division.getInfo().getCurrentTerm();
    return Optional.empty();
  }

  /// Returns the cluster version that a joining node must support. Only this term's upgrades can be
  /// pending, because a ready leader has applied every upgrade of an earlier term that will ever be
  /// committed.
  private ClusterVersion requiredVersion() {
    ClusterVersion applied = appliedVersion.get();
    return upgradeTerm == division.getInfo().getCurrentTerm()
        ? applied.max(admittedVersion)
        : applied;
  }

  // Removal.

  /// Advances the removal of a member by one step, and returns normally once it has been removed.
  ///
  /// @throws Fault if the change is still in progress or was refused
  synchronized void remove(String member) {
    List<RaftPeer> current = stableMembers();
    RaftPeerId id = RaftPeerId.valueOf(member);
    List<RaftPeer> remaining = without(current, id);
    if (remaining.size() == current.size()) {
      return;
    }
    if (remaining.isEmpty()) {
      throw CoreError.INPUT_MALFORMED.fault(
          "Cannot remove %s, the only member. To shut down the cluster, stop that node.", member);
    }
    if (id.equals(division.getId())) {
      requireQuorum(current, remaining);
      throw startHandover(remaining);
    }
    throw startChange(current, remaining);
  }

  // Compaction.

  /// Runs a compaction, and refuses to start a join meanwhile. The joining node would receive the
  /// old log, and could become a member just after an erasure that it took no part in.
  void whileNoNodeJoins(Runnable compaction) {
    isCompacting = true;
    try {
      compaction.run();
    } finally {
      isCompacting = false;
    }
  }

  /// Commits the current configuration again, with a MAC under the newest key. Members keep their
  /// configuration indefinitely, so the old key could otherwise never be retired. A cluster's first
  /// configuration even has a copy of all the initial keys.
  ///
  /// Blocks until the attempt has ended. It first waits for a change that is in progress, for as
  /// long as it takes to give up on an unreachable node.
  void renewConfiguration() {
    // The failure of the earlier change is logged, and does not concern the renewal.
    await(copyOfPending().exceptionally(_ -> null), Timeouts.JOIN.plus(Timeouts.TOLERANCE));
    synchronized (this) {
      List<RaftPeer> current = stableMembers();
      submit(current, withToggledPriority(current));
    }
    await(copyOfPending(), RENEWAL_TIMEOUT);
  }

  private synchronized CompletableFuture<?> copyOfPending() {
    return pending.copy();
  }

  private static void await(CompletableFuture<?> change, Duration timeout) {
    Timers.completeOnTimeout(change, null, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  // What all changes share.

  /// Returns the current members, provided that this member is the leader and no change is in
  /// progress. A leader that was elected alone must be elected again once it leads others (ADR
  /// 0087), so this method also starts that election.
  private List<RaftPeer> stableMembers() {
    if (!division.getInfo().isLeader() || !division.getInfo().isLeaderReady()) {
      throw LogError.NO_LEADER.fault("This member is not the leader.");
    }
    RaftConfiguration members = division.getRaftConf();
    if (!pending.isDone() || !members.getPreviousPeers().isEmpty()) {
      throw changeInProgress(members.getCurrentPeers());
    }
    if (RatisPatches.needsReelection(division)) {
      LOG.info("Starting an election, because this member is no longer the only one.");
      // On another thread, because storing the vote waits for the disk.
      pending = CompletableFuture.runAsync(() -> RatisPatches.reelect(division), Timers.WORKERS);
      throw changeInProgress(members.getCurrentPeers());
    }
    return List.copyOf(members.getCurrentPeers());
  }

  private Fault changeInProgress(Collection<RaftPeer> current) {
    String joiners =
        pending.isDone()
            ? ""
            : pendingJoiners.stream()
                .map(it -> " The leader is adding %s at %s.".formatted(it.getId(), it.getAddress()))
                .collect(Collectors.joining());
    return LogError.MEMBERS_CHANGING.fault(
        "A membership change is in progress.%s The current members are %s.",
        joiners, names(current));
  }

  private static String names(Collection<RaftPeer> members) {
    return members.stream()
        .map(member -> member.getId().toString())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private boolean isReachable(RaftPeer member) {
    return hasRespondedWithin(member, UNREACHABLE_AFTER_MILLIS);
  }

  private boolean hasRespondedWithin(RaftPeer member, long millis) {
    return member.getId().equals(division.getId())
        || followers.millisSinceLastReply(member.getId()) < millis;
  }

  private static boolean hasSameAddresses(RaftPeer one, RaftPeer other) {
    return one.getAddress().equals(other.getAddress())
        && one.getClientAddress().equals(other.getClientAddress());
  }

  private static List<RaftPeer> without(List<RaftPeer> members, RaftPeerId removed) {
    return members.stream().filter(member -> !member.getId().equals(removed)).toList();
  }

  private static List<RaftPeer> withAddresses(List<RaftPeer> members, RaftPeer moved) {
    return withToggledPriority(
        members.stream()
            .map(member -> member.getId().equals(moved.getId()) ? moved : member)
            .toList());
  }

  /// Ratis ignores a new configuration with the same ids and priorities. To get one accepted, this
  /// switches the priority of all members between 0 and 1, which keeps them all equal.
  private static List<RaftPeer> withToggledPriority(List<RaftPeer> members) {
    int priority = 1 - members.getFirst().getPriority();
    return members.stream()
        .map(member -> RaftPeer.newBuilder(member).setPriority(priority).build())
        .toList();
  }

  /// Checks that the reachable members form a quorum of the new configuration. A joining node does
  /// not count, because it might fail immediately. A single-member cluster is exempt, since it
  /// could never grow otherwise.
  ///
  /// Only responses received after the change was requested count. A member that has just crashed
  /// would otherwise still appear reachable.
  private void requireQuorum(List<RaftPeer> current, List<RaftPeer> next) {
    long waited = millisSinceFirstRequest(next);
    Predicate<RaftPeer> hasResponded = member -> hasRespondedWithin(member, waited);
    if (current.size() == 1) {
      return;
    }
    long responding = next.stream().filter(current::contains).filter(hasResponded).count();
    if (2 * responding > next.size()) {
      return;
    }
    if (waited < QUORUM_TIMEOUT_MILLIS) {
      throw changeInProgress(current);
    }
    throw LogError.MEMBERS_MISSING.fault(
        "A membership change could lose the quorum while these members are unreachable: %s.",
        names(current.stream().filter(hasResponded.negate()).toList()));
  }

  /// Returns how long ago a change was first requested, and records the request if it is the first.
  /// An old request is forgotten, because a response that followed it may be outdated by now.
  private long millisSinceFirstRequest(List<RaftPeer> next) {
    long now = System.nanoTime();
    long waited = TimeUnit.NANOSECONDS.toMillis(now - requestedAtNanos.getOrDefault(next, now));
    if (waited == 0 || waited > UNREACHABLE_AFTER_MILLIS) {
      requestedAtNanos.put(next, now);
      return 0;
    }
    return waited;
  }

  /// Starts a change, and returns the fault that tells the caller it is in progress.
  private Fault startChange(List<RaftPeer> current, List<RaftPeer> next) {
    requireQuorum(current, next);
    requestedAtNanos.clear();
    LOG.info("Changing the membership from [{}] to [{}].", names(current), names(next));
    submit(current, next);
    return changeInProgress(current);
  }

  private void submit(List<RaftPeer> current, List<RaftPeer> next) {
    List<RaftPeer> joiners = next.stream().filter(member -> !current.contains(member)).toList();
    pendingJoiners = joiners;
    var change =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(current)
            .setServersInNewConf(next)
            .build();
    var request =
        new SetConfigurationRequest(
            clientId, division.getId(), groupId(), CallId.getAndIncrement(), change);
    try {
      pending =
          division
              .getRaftServer()
              .setConfigurationAsync(request)
              .whenComplete((reply, thrown) -> recordIfFailed(joiners, reply, thrown));
    } catch (IOException e) {
      LOG.info("Could not start the membership change.", e);
    }
  }

  private RaftGroupId groupId() {
    return division.getMemberId().getGroupId();
  }

  private void recordIfFailed(
      List<RaftPeer> joiners, @Nullable RaftClientReply reply, @Nullable Throwable thrown) {
    Throwable failure = reply == null ? thrown : reply.getException();
    if (failure != null) {
      lastFailed = new FailedChange(joiners, Timestamp.currentTime());
      LOG.warn(
          "The membership change did not complete. Check that the leader can reach every node. {}",
          failure.getMessage());
    }
  }

  // Leadership transfers.

  /// Transfers leadership to the most up-to-date reachable member, and returns the fault that makes
  /// the caller retry. The new leader then removes this member.
  private Fault startHandover(List<RaftPeer> others) {
    RaftPeerId next = successorAmong(others.stream()).orElseThrow();
    pending = startTransfer(next);
    return LogError.NO_LEADER.fault("Leadership is being transferred to %s.", next);
  }

  /// Transfers leadership to the most up-to-date reachable candidate, if there is one.
  CompletableFuture<?> transferTo(Set<String> candidates) {
    return successorAmong(
            division.getRaftConf().getCurrentPeers().stream()
                .filter(member -> candidates.contains(member.getId().toString())))
        .<CompletableFuture<?>>map(next -> startTransfer(next).exceptionally(_ -> null))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  private Optional<RaftPeerId> successorAmong(Stream<RaftPeer> members) {
    return members
        .filter(this::isReachable)
        .map(RaftPeer::getId)
        .max(Comparator.comparingLong(followers::matchIndex));
  }

  /// Gives up the leadership without choosing a successor.
  void stepDown() {
    startTransfer(/* next= */ null);
  }

  private CompletableFuture<?> startTransfer(@Nullable RaftPeerId next) {
    var request =
        new TransferLeadershipRequest(
            clientId,
            division.getId(),
            groupId(),
            CallId.getAndIncrement(),
            next,
            TRANSFER_TIMEOUT_MILLIS);
    try {
      return RatisPatches.transferLeadership(division, request);
    } catch (IOException e) {
      LOG.info("Could not start the leadership transfer.", e);
      return CompletableFuture.completedFuture(null);
    }
  }
}
