// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import io.pawl.core.internal.node.lifecycle.Effect.Discard;
import io.pawl.core.internal.node.lifecycle.Effect.DisownAllExcept;
import io.pawl.core.internal.node.lifecycle.Effect.Inspect;
import io.pawl.core.internal.node.lifecycle.Effect.Log;
import io.pawl.core.internal.node.lifecycle.Effect.Replay;
import io.pawl.core.internal.node.lifecycle.Effect.RequestPromise;
import io.pawl.core.internal.node.lifecycle.Effect.Stop;
import io.pawl.core.internal.node.lifecycle.Effect.WriteManifest;
import io.pawl.core.internal.node.lifecycle.MemberIdentity.Fence;
import io.pawl.core.internal.node.lifecycle.NodeState.Active;
import io.pawl.core.internal.node.lifecycle.NodeState.Fencing;
import io.pawl.core.internal.node.lifecycle.NodeState.Inspecting;
import io.pawl.core.internal.node.lifecycle.NodeState.Replaying;
import io.pawl.core.internal.node.lifecycle.NodeState.Running;
import io.pawl.core.internal.node.lifecycle.NodeState.Suspended;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/// The transitions of a recovery, which replaces a cluster that has lost its quorum with a new one
/// that starts from one member's data (ADR 0055).
///
/// The node that runs the recovery, the *recoverer*, asks each reachable member to leave the old
/// cluster. The member is then *fenced*: it stops, and durably records that it will never run
/// again. Only then does it respond with a *promise*, which reports the final end of its log. The
/// recoverer counts promises much as a Raft candidate counts votes.
///
/// ```
/// begin           refuses if a survey already shows a risk, and otherwise replays the local data
/// stepReplaying   fences the recoverer's own member
/// stepFencing     collects the promise of one peer (leave is the transition on that peer)
/// conclude        starts the new cluster, unless findNewerLog or findRisk objects
/// ```
public final class Recovery {
  /// Limits the recoverers that a fence lists, and so the size of the manifest.
  private static final int MAX_RECOVERERS = 32;

  /// Advice for the risks that appear only after fencing. For the risks that a survey can predict,
  /// the dry run of `pawl recover` gives this advice.
  private static final String IF_LOST =
      " Force the recovery only if each node named here is lost for good.";

  private Recovery() {}

  /// Starts a recovery, unless the survey shows that it would fail. Nobody is fenced yet.
  static Transition begin(NodeState state, Event.Recover request) {
    Survey survey = request.survey();
    Optional<MemberIdentity> member =
        memberOf(state).filter(it -> it.id().equals(survey.self().member().id()));
    if (member.isEmpty()) {
      return Transition.to(state)
          .refusing(ClusterError.RECOVERY_REFUSED.fault("This node's member has just changed."));
    }
    Optional<Fault> refusal =
        survey
            .earlierRecovery()
            .or(survey::runningSuccessor)
            .or(() -> predictRefusal(state, request).map(Recovery::unsafe));
    return refusal.isPresent()
        ? Transition.to(state).refusing(refusal.get())
        : Transition.to(
            new Replaying(state, request), new Stop(), new Replay(member.get(), request));
  }

  private static Optional<String> predictRefusal(NodeState state, Event.Recover request) {
    Survey survey = request.survey();
    if (request.force()) {
      return predictRiskDespiteForce(survey);
    }
    return isOnlyIn(survey.self().cluster(), state)
        ? predictRisk(survey)
        : Optional.of("This node is joining a cluster that was recovered already.");
  }

  /// Returns the only risk that force does not accept: that another log is complete and newer.
  public static Optional<String> predictRiskDespiteForce(Survey survey) {
    // Skip the comparison for a damaged member, because only a replay shows how much of its log
    // is usable.
    ReplicatedLog.Status own = survey.self().log();
    return own.role().hasCompleteLog()
        ? findNewerLog(own.last(), List.of(), survey)
        : Optional.empty();
  }

  /// Returns the risk that a recovery would find, as far as the nodes' reports show it.
  public static Optional<String> predictRisk(Survey survey) {
    return findNewerLog(survey.self().log().last(), List.of(), survey)
        .or(() -> findRisk(survey.members(), List.of(), survey.expectedPromises()));
  }

  /// Fences this node's own member, now that the replay has shown its data to be usable.
  static Transition stepReplaying(Replaying state, Event.Replayed replayed) {
    Survey survey = state.request().survey();
    // Record any damage that the replay has found. Otherwise, peers would consider this log
    // complete, and tell the operator to recover on this node.
    MemberIdentity member =
        fence(state.before(), survey.self().member().node(), !replayed.rebuilt().isComplete());
    Suspension fenced = Suspension.fenced(member, replayed.log());
    // If a peer has a newer log, this recovery will be refused. Fence no peer in that case, because
    // the peers may yet regain a quorum.
    List<RaftMember> peers =
        findNewerLog(replayed.end(), List.of(fenced.promise()), survey).isPresent()
            ? List.of()
            : survey.reachablePeers().map(MemberStatus::member).toList();
    return askNextOrConclude(
            new Fencing(state.request(), replayed, fenced, peers, List.of(fenced.promise())))
        .precededBy(new WriteManifest(member));
  }

  /// Resumes the member after a recovery that failed before it had fenced anybody.
  static Transition onReplayFailed(Replaying state, Fault fault) {
    Transition back =
        state.before() instanceof Running running
            ? Transition.start(running.self(), running.suspended())
            : Transition.to(state.before());
    return back.refusing(fault);
  }

  static Transition stepFencing(Fencing state, Event.Promised response) {
    List<Promise> promises =
        Stream.concat(state.promises().stream(), response.promise().stream()).toList();
    return askNextOrConclude(state.with(state.unasked(), promises));
  }

  private static Transition askNextOrConclude(Fencing state) {
    Suspension fenced = state.fenced();
    if (!state.unasked().isEmpty()) {
      List<RaftMember> rest = state.unasked().stream().skip(1).toList();
      return Transition.to(
          state.with(rest, state.promises()),
          new RequestPromise(state.unasked().get(0), fenced.identity().clusterId()));
    }
    return conclude(state);
  }

  /// Starts the new cluster if the promises show that it is safe. At this step, a forced recovery
  /// is refused only if another member has a newer, complete log.
  private static Transition conclude(Fencing state) {
    Suspension fenced = state.fenced();
    MemberIdentity rebuilt = state.replayed().rebuilt().first();
    LogPosition end = state.replayed().end();
    boolean force = state.request().force();
    Optional<String> refusal = findNewerLog(end, state.promises(), state.request().survey());
    if (refusal.isEmpty() && !force) {
      refusal = findRisk(fenced.log().members(), fenced.log().oldMembers(), state.promises());
    }
    if (refusal.isPresent()) {
      return abandon(state, unsafe(refusal.get()));
    }
    // Only a cluster of the same database records an origin. Without one, the old members keep
    // their data instead of joining the new cluster.
    MemberIdentity first =
        state.request().mode() == RecoveryMode.LOSSLESS
            ? rebuilt.withOrigin(Optional.of(fenced.end()))
            : rebuilt;
    String message =
        "Recovering cluster %s as %s, with database ID %s, up to %s. These members have left it: %s.%s"
            .formatted(
                fenced.identity().cluster(),
                first.cluster(),
                first.clusterId().database(),
                end.toShortString(),
                state.promises().stream().map(Promise::id).collect(joining(", ")),
                force ? " It was forced, so writes may have been lost." : "");
    Transition start = Transition.adopt(first, Optional.empty());
    // A forced recovery may lose writes, and another member in this directory may have their only
    // copy. Keep the cleanup from deleting those members.
    return (force
            ? start.precededBy(new DisownAllExcept(List.of(fenced.identity(), first)))
            : start)
        .precededBy(new Log(Level.WARN, message));
  }

  /// Gives up. This node's member stays fenced, and rejoins its cluster if that has a leader.
  static Transition abandon(Fencing state, Fault refusal) {
    return Transition.to(
            new Suspended(state.fenced(), ""),
            new Log(Level.WARN, "The recovery was abandoned. " + refusal.detail()),
            new Discard(state.replayed().rebuilt().first()))
        .refusing(refusal);
  }

  /// Fences this node's member for another node's recovery.
  static Transition leave(NodeState state, Event.Leave request) {
    if (!isOnlyIn(request.cluster(), state)) {
      return Transition.to(state)
          .refusing(
              LogError.STATE_MISMATCH.fault("This node is not in cluster %s.", request.cluster()));
    }
    if (request.hasQuorum()) {
      return Transition.to(state)
          .refusing(ClusterError.RECOVERY_REFUSED.fault("A quorum has just confirmed the leader."));
    }
    MemberIdentity member = fence(state, request.recoverer(), /* foundDamage= */ false);
    if (member.fence().orElseThrow().recoverers().size() > MAX_RECOVERERS) {
      return Transition.to(state)
          .refusing(unsafe("Too many nodes have tried to recover this cluster."));
    }
    String message = "Leaving cluster %s, because %s is recovering it.";
    return Transition.to(
        new Inspecting(member, /* isCopy= */ false),
        new Log(Level.WARN, message.formatted(member.cluster(), request.recoverer())),
        new Stop(),
        new WriteManifest(member),
        new Inspect(member));
  }

  /// The member whose data a recovery would use or count.
  private static Optional<MemberIdentity> memberOf(NodeState state) {
    return state instanceof Running running
        ? Optional.of(running.self().original())
        : state.suspended().map(Suspension::identity);
  }

  /// Whether this node has a member in the given cluster, and is not already joining another
  /// cluster.
  private static boolean isOnlyIn(ClusterId cluster, NodeState state) {
    return memberOf(state).filter(it -> it.clusterId().equals(cluster)).isPresent()
        && !(state instanceof Active active && !active.self().clusterId().equals(cluster));
  }

  /// Returns this node's member, with a promise to one more recoverer.
  private static MemberIdentity fence(NodeState state, String recoverer, boolean foundDamage) {
    MemberIdentity member = memberOf(state).orElseThrow();
    List<String> earlier = member.fence().map(Fence::recoverers).orElse(List.of());
    List<String> recoverers =
        earlier.contains(recoverer)
            ? earlier
            : ImmutableList.<String>builder().addAll(earlier).add(recoverer).build();
    boolean isComplete = state.suspended().map(it -> it.role().hasCompleteLog()).orElse(true);
    return member.fencedBy(new Fence(recoverers, isComplete && !foundDamage));
  }

  /// Returns advice to recover on another node, if a complete log there is newer than `end`. The
  /// advice names the newest such log, so the operator is not redirected again unless that log
  /// turns out to be damaged.
  ///
  /// @param survey supplies the log positions of the members that have made no promise
  private static Optional<String> findNewerLog(
      LogPosition end, List<Promise> promises, Survey survey) {
    Stream<Promise> reported =
        survey.expectedPromises().stream()
            .filter(report -> promises.stream().noneMatch(it -> it.id().equals(report.id())));
    String advice =
        "This node's log ends at %s, but %s has a newer one, which ends at %s. Recover on %2$s instead,"
            + " at %s. If that node cannot be recovered, stop it and try again here.";
    return Stream.concat(promises.stream(), reported)
        .filter(it -> it.completeLog() && LogPosition.BY_RECENCY.compare(it.last(), end) > 0)
        .max(Comparator.comparing(Promise::last, LogPosition.BY_RECENCY))
        .map(it ->
            advice.formatted(
                end.toShortString(),
                it.node(),
                it.last().toShortString(),
                survey.addressOf(it.id())));
  }

  /// Returns why a recovery from the newest complete log could lose an acknowledged write, or leave
  /// two clusters.
  ///
  /// - A committed entry is in a majority of the logs. So the newest log has it, unless a majority
  ///   is left out of the comparison. This is Raft's election restriction.
  /// - Once a majority has left, the old cluster commits nothing more.
  /// - Any two majorities overlap, so of two recoveries, one learns of the other. It goes ahead
  ///   only if the other recoverer has promised too. A recoverer promises only after its own
  ///   attempt has failed.
  ///
  /// @param members the latest configuration in the recoverer's log
  /// @param oldMembers the previous configuration during joint consensus, under which the other
  ///   members may have committed more entries
  /// @param promises the recoverer's own comes first
  private static Optional<String> findRisk(
      List<RaftMember> members, List<RaftMember> oldMembers, List<Promise> promises) {
    Promise own = promises.get(0);
    Promise newest =
        promises.stream()
            .max(Comparator.comparing(Promise::last, LogPosition.BY_RECENCY))
            .orElseThrow();
    // The callers have ruled out a complete log beyond the recovered data. A newer log is therefore
    // a damaged one, unless this member's store is ahead of its own log.
    if (!newest.last().equals(own.last())) {
      return Optional.of(
          "%s is damaged, but its log ends at %s, and this one at %s. A recovery there may save more."
              .formatted(newest.node(), newest.last().toShortString(), own.last().toShortString()));
    }
    if (members.isEmpty()) {
      return Optional.of("The log of %s does not list the members.".formatted(own.node()));
    }
    for (List<RaftMember> voters : List.of(members, oldMembers)) {
      List<String> leftOut = membersWithout(voters, promises, Promise::completeLog);
      if (2 * leftOut.size() > voters.size()) {
        return Optional.of(
            "A majority of the members is unreachable or damaged, and may have had later writes: %s.%s"
                .formatted(String.join(", ", leftOut), voters.equals(members) ? "" : IF_LOST));
      }
    }
    List<String> unfenced = membersWithout(members, promises, _ -> true);
    if (2 * unfenced.size() >= members.size()) {
      return Optional.of(
          "Half of the members cannot be reached, and could be recovered separately: %s."
              .formatted(String.join(", ", unfenced)));
    }
    return promises.stream()
        .flatMap(promise -> promise.recoverers().stream())
        .filter(recoverer -> !hasPromised(recoverer, members, promises))
        .findFirst()
        .map(("%s has started a recovery too, and may have completed it." + IF_LOST)::formatted);
  }

  /// Whether the member that started a node's recovery has made a promise to this one.
  ///
  /// A fence names a recoverer only by its node, and a node may have had several members. An
  /// earlier one runs on another disk, and may know nothing of the recovery. A promise from the
  /// node therefore counts only if it lists the node as a recoverer, and the configuration has no
  /// other member of that node. This leaves one gap: an earlier member still counts if the
  /// configuration names neither member, and the earlier one's fence lists that node too.
  private static boolean hasPromised(
      String node, List<RaftMember> members, List<Promise> promises) {
    Predicate<Promise> isReplaced =
        promise ->
            members.stream()
                .anyMatch(it -> it.node().equals(node) && !it.id().equals(promise.id()));
    return promises.stream()
        .filter(it -> it.node().equals(node) && it.recoverers().contains(node))
        .anyMatch(isReplaced.negate());
  }

  /// Returns the names of the members that have made no promise that meets a condition.
  private static List<String> membersWithout(
      List<RaftMember> members, List<Promise> promises, Predicate<Promise> condition) {
    return members.stream()
        .filter(member ->
            promises.stream().filter(condition).noneMatch(it -> it.id().equals(member.id())))
        .map(RaftMember::node)
        .sorted()
        .toList();
  }

  private static Fault unsafe(String risk) {
    return ClusterError.RECOVERY_UNSAFE.fault(risk);
  }
}
