// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.seal.KeyedDigest;
import io.pawl.ports.log.Applicant;
import io.pawl.ports.log.LogMaintenance;
import io.pawl.ports.log.LogMembership;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The cluster as one member sees it. The log replicates commands, but says nothing about the other
/// members' health, keys or files, so this class asks them directly, through [Peers].
///
/// Operations on keys use it to get every member's agreement, as in [#requireOfAll]. It also hands
/// over the leadership, and responds when another node asks this member to add or remove a member,
/// to compact its log, or for its digest.
public final class ClusterView {
  private final LogMembership membership;
  private final LogMaintenance maintenance;
  private final Peers peers;
  private final Supplier<MemberStatus> self;
  private final LongFunction<Optional<Long>> digests;

  /// @param self this member's current status
  /// @param digests see [#digestAfter]
  public ClusterView(
      LogMembership membership,
      LogMaintenance maintenance,
      Peers peers,
      Supplier<MemberStatus> self,
      LongFunction<Optional<Long>> digests) {
    this.membership = membership;
    this.maintenance = maintenance;
    this.peers = peers;
    this.self = self;
    this.digests = digests;
  }

  public LogMembership membership() {
    return membership;
  }

  public LogMaintenance maintenance() {
    return maintenance;
  }

  public Peers peers() {
    return peers;
  }

  public Supplier<MemberStatus> self() {
    return self;
  }

  /// This member's [KeyedDigest] after a log entry, if it still knows it.
  public Optional<Long> digestAfter(long index) {
    return digests.apply(index);
  }

  /// Asks every member for its status. Never fails.
  public CompletableFuture<List<Report>> memberStatuses() {
    MemberStatus own = self.get();
    return askEach(membership.members(), member -> reportOn(member, own));
  }

  /// The report has no status if the member is unreachable, or if another responds at its address.
  private CompletableFuture<Report> reportOn(RaftMember member, MemberStatus own) {
    boolean isSelf = member.id().equals(own.member().id());
    return (isSelf ? completedFuture(own) : peers.status(member))
        .handle((status, _) -> Optional.ofNullable(status))
        .thenApply(status -> status.filter(it -> it.member().id().equals(member.id())))
        .thenApply(status -> new Report(member, status));
  }

  /// Sends a request to every member in parallel, and returns their names.
  ///
  /// @param request completes with a sentence that describes the member's objection, if it has one
  /// @param sentinel the error to fail with if any member objects, fails or is unreachable. The
  ///   fault names those members
  public CompletableFuture<List<String>> requireOfAll(
      Sentinel sentinel, Function<RaftMember, CompletableFuture<Optional<String>>> request) {
    return memberStatuses()
        .thenCompose(members ->
            askEach(members, report -> objection(report, request))
                .thenApply(outcomes -> {
                  List<String> objections = outcomes.stream().flatMap(Optional::stream).toList();
                  if (!objections.isEmpty()) {
                    throw new Fault(sentinel, String.join(" ", objections));
                  }
                  return members.stream().map(report -> report.member().node()).toList();
                }));
  }

  private static CompletableFuture<Optional<String>> objection(
      Report report, Function<RaftMember, CompletableFuture<Optional<String>>> request) {
    String node = report.member().node();
    Optional<String> unreachable = Optional.of(node + " is unreachable.");
    if (report.status().isEmpty()) {
      return completedFuture(unreachable);
    }
    return request
        .apply(report.member())
        .exceptionally(failure ->
            Throwables.getRootCause(failure) instanceof Fault fault
                ? Optional.of(
                    "%s failed with %s: %s".formatted(node, fault.sentinel(), fault.detail()))
                : unreachable);
  }

  /// Like [#requireOfAll], for a request that has no response other than its success.
  public CompletableFuture<List<String>> runOnAll(
      Sentinel sentinel, Function<RaftMember, CompletableFuture<?>> request) {
    return requireOfAll(sentinel, member -> request.apply(member).thenApply(_ -> Optional.empty()));
  }

  /// Fails with `MEMBERS_NOT_READY` unless every member responds.
  public CompletableFuture<?> requireAllReachable() {
    return runOnAll(ClusterError.MEMBERS_NOT_READY, _ -> completedFuture(null));
  }

  /// If this member is the leader, transfers leadership to one that is ready. Never fails.
  public CompletableFuture<?> transferLeadership() {
    Optional<String> leaderId = membership.leader().map(RaftMember::id);
    if (!leaderId.equals(Optional.of(self.get().member().id()))) {
      return completedFuture(null);
    }
    return memberStatuses()
        .thenCompose(reports -> membership.transferLeadership(readyFollowers(reports)));
  }

  private static Set<String> readyFollowers(List<Report> reports) {
    return reports.stream()
        .flatMap(report -> report.status().stream())
        .filter(status -> status.log().role() == MemberRole.FOLLOWER && isFitToLead(status))
        // Ratis checks only that the successor has stored every entry, and not that it has applied
        // them (RATIS-2311).
        .filter(status -> !status.log().isLagging())
        .map(status -> status.member().id())
        .collect(Collectors.toSet());
  }

  static boolean isFitToLead(MemberStatus status) {
    return status.notReadyReason().isEmpty();
  }

  /// Makes every member [compact][Peers#compact] its files. Returns their names.
  public CompletableFuture<List<String>> compactAll() {
    return runOnAll(ClusterError.COMPACTION_INCOMPLETE, peers::compact);
  }

  /// Compacts this member's log, and returns the member's name. Blocks, and must follow a read
  /// barrier.
  ///
  /// @param id see [#requireSelf]
  public String compactOwnLog(String id) {
    RaftMember member = requireSelf(id);
    maintenance.compact();
    return member.node();
  }

  /// Responds to a node's request to [join][LogMembership#join].
  ///
  /// @param claimed the cluster that the node believes it belongs to
  public CompletableFuture<Long> join(Applicant applicant, String claimed) {
    ClusterId cluster = self.get().cluster();
    if (!claimed.equals(cluster.toString())) {
      throw LogError.STATE_MISMATCH.fault(
          "%s belongs to cluster %s, not %s.", applicant.member().id(), claimed, cluster);
    }
    return membership.join(applicant);
  }

  /// Takes one step of a [removal][LogMembership#remove].
  public CompletableFuture<Void> remove(String id) {
    checkArgument(
        membership.members().stream().noneMatch(member -> member.node().equals(id)),
        "%s is a node name. Use the member's id instead.",
        id);
    return membership.remove(id);
  }

  /// Returns this member, if it is the one that a request is meant for. A request can reach the
  /// wrong member, because a new member may have taken over an old one's address.
  public RaftMember requireSelf(String id) {
    RaftMember member = self.get().member();
    checkArgument(member.id().equals(id), "The request is meant for a different member.");
    return member;
  }

  /// Queries the members in parallel, and returns the responses in the same order.
  static <M, T> CompletableFuture<List<T>> askEach(
      List<M> members, Function<M, CompletableFuture<T>> query) {
    CompletableFuture<ImmutableList.Builder<T>> all = completedFuture(ImmutableList.builder());
    for (M member : members) {
      all = all.thenCombine(query.apply(member), (responses, response) -> responses.add(response));
    }
    return all.thenApply(ImmutableList.Builder::build);
  }
}
