// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.membership;

import static java.util.stream.Collectors.joining;

import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.ExpectedDatabase;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Succession;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.lifecycle.Suspension;
import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.peers.PeerFailure;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.core.internal.replica.cluster.PeriodicSurvey;
import io.pawl.core.internal.replica.cluster.PeriodicSurvey.Round;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DatabaseId;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import io.pawl.ports.support.Halts;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Polls the peers, and reports to the [Lifecycle] what it finds. While no member is running, it
/// looks for a cluster to join. After that, it checks every few seconds that the member still
/// belongs to the cluster, has lost no entries, has not diverged from the others, and has not been
/// superseded.
///
/// Those checks keep step with the member's [PeriodicSurvey], and use its responses, so that no
/// member is asked for its status twice.
public final class Membership implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration SETTLED_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration KEK_RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(2);

  private final NodeSettings settings;
  private final PeerClient peers;
  private final JoinClient client;
  private final Supervisor supervisor;
  private final NodeStatus status;
  private final Scheduler scheduler;

  private volatile boolean isClosed;
  private volatile Optional<String> foreignPeerAdvice = Optional.empty();

  // Confined to the polling thread.
  private long nextSurveyNanos;

  public Membership(NodeResources resources, Supervisor supervisor) {
    this.settings = resources.settings();
    this.peers = resources.peers();
    this.client = new JoinClient(settings, resources.directory(), resources.kek(), peers);
    this.supervisor = supervisor;
    this.status = resources.status();
    this.scheduler = resources.scheduler();
    this.nextSurveyNanos = scheduler.nanos();
  }

  /// Starts polling. The node must accept HTTP requests by now.
  public void start(ThreadOwner threads) {
    threads.start(ThreadRole.MEMBERSHIP, this::run);
  }

  /// What to do about the peers that run in another cluster, if there are any.
  public Optional<String> foreignPeerAdvice() {
    return foreignPeerAdvice;
  }

  private void run() {
    try {
      List<Report> shared = List.of();
      while (!isClosed) {
        Duration pause = poll(shared);
        shared = awaitRoutineSurvey(pause);
      }
    } catch (InterruptedException | Fault _) {
      // The node is closing. The supervisor refuses a report only after it has been closed.
    }
  }

  /// Returns the reports of the member's next routine survey, or none if no survey starts in time.
  private List<Report> awaitRoutineSurvey(Duration timeout) throws InterruptedException {
    CompletableFuture<Round> next =
        supervisor
            .runningMember()
            .map(local -> local.survey().nextRoutine())
            .orElseGet(CompletableFuture::new);
    try {
      return next.get(timeout.toNanos(), TimeUnit.NANOSECONDS).reports().get();
    } catch (TimeoutException | ExecutionException _) {
      return List.of();
    }
  }

  /// Makes one observation, and returns the longest time to wait before the next.
  ///
  /// @param shared the reports of a routine survey that has just ended, if one has
  private Duration poll(List<Report> shared) {
    Lifecycle lifecycle = supervisor.lifecycle();
    NodeState state = lifecycle.state();
    Optional<RunningMember> local =
        supervisor.runningMember().filter(_ -> state instanceof NodeState.Running);
    try {
      return switch (state) {
        case NodeState.Running running when local.isPresent() ->
            checkMember(lifecycle, running, local.get(), shared);
        case NodeState.AwaitingKek _ -> {
          supervisor.report(lifecycle, new Event.Retry());
          yield KEK_RETRY_INTERVAL;
        }
        case NodeState.Empty _, NodeState.Suspended _ -> {
          supervisor.report(lifecycle, findCluster(lifecycle));
          yield POLL_INTERVAL;
        }
        default -> POLL_INTERVAL;
      };
    } catch (RuntimeException | Error e) {
      // A member that has failed or stopped can cause any exception. Reporting it is harmless,
      // because only the member's first failure is kept.
      Fault fault = Halts.faultOf(e);
      local.ifPresentOrElse(
          it -> it.failure().complete(fault),
          () -> supervisor.report(lifecycle, new Event.Failed(fault)));
      return POLL_INTERVAL;
    }
  }

  private Event findCluster(Lifecycle lifecycle) {
    Optional<Suspension> suspended = lifecycle.state().suspended();
    List<RaftMember> formerPeers = formerPeers(lifecycle.state());
    List<MemberStatus> responses = peers.statuses(settings.addressesOf(formerPeers)).join();
    List<MemberStatus> joinable = lifecycle.joinable(responses);
    // A suspended member only replaces itself, so it cannot cost the others their quorum.
    Optional<String> lackOfSpace =
        suspended.isEmpty() ? client.lackOfSpace(joinable) : Optional.empty();
    try {
      for (MemberStatus peer : joinable) {
        Optional<String> problem = client.nameConflict(peer).or(() -> lackOfSpace);
        if (problem.isPresent()) {
          return new Event.NotFound(problem.get());
        }
        if (client.verify(peer)) {
          return new Event.Found(peer);
        }
      }
    } catch (Fault fault) {
      if (fault.sentinel() != KekError.KEK_UNAVAILABLE) {
        throw fault;
      }
      return new Event.NotFound("Waiting for the KEK. " + fault.detail());
    }
    if (suspended.isPresent()) {
      Survey survey = Survey.of(status.ofSuspended(suspended.get()), formerPeers, responses);
      noteForeignPeers(survey);
      Optional<String> advice =
          suspended.get().isSuperseded() ? Succession.describe(survey) : survey.advice();
      return new Event.NotFound(advice.orElse(""));
    }
    // A node without data belongs to no cluster, so no peer is foreign to it.
    foreignPeerAdvice = Optional.empty();
    return new Event.NotFound(whyEmpty(responses));
  }

  /// Explains why a node without a member can join none of its peers, which it has just asked.
  private String whyEmpty(List<MemberStatus> responses) {
    Optional<DatabaseId> expected = settings.database();
    if (expected.isEmpty()) {
      return describePeers(
          responses,
          "This node has neither peers nor a database ID.",
          "No peer has a cluster yet, and this node has no database ID.");
    }
    return "Waiting to join database %s. %s"
        .formatted(
            expected.get(),
            describePeers(
                responses,
                "No other peers are configured. List the members with `NodeBuilder.peers`.",
                "No peer has any data. Check the list of peers, and every node's path and volume. Only"
                    + " if the data is lost on all nodes, stop one, run `pawl database restore` or call"
                    + " `NodeBuilder.restore` there, and give every node the new ID."));
  }

  private String describePeers(
      List<MemberStatus> responses, String withoutPeers, String ifAllAreEmpty) {
    List<String> others = settings.otherNodes();
    if (others.isEmpty()) {
      return withoutPeers;
    }
    Map<String, PeerFailure> failures = new TreeMap<>();
    others.forEach(peer -> peers.lastFailure(peer).ifPresent(it -> failures.put(peer, it)));
    if (others.stream().map(failures::get).allMatch(PeerFailure.NO_CLUSTER::equals)) {
      return ifAllAreEmpty;
    }
    ExpectedDatabase expected = supervisor.lifecycle().settings().database();
    String advice =
        "No peer can add this node. Check that `NodeBuilder.peers` lists the addresses at"
            + " which members serve requests, not those for Raft.";
    for (MemberStatus peer : responses) {
      String address = peer.member().httpAddress();
      if (!expected.accepts(peer.cluster())) {
        failures.put(address, new PeerFailure("another database, " + peer.cluster().database()));
        advice = "Check the configured ID, which a restore or a forced recovery changes.";
      } else if (peer.leader().isEmpty()) {
        failures.put(address, new PeerFailure("no leader"));
        advice =
            "The cluster needs a quorum to add this node. If this node has had data, check its path and volume. Start the other members.";
      }
    }
    return advice
        + failures.entrySet().stream()
            .map(failure -> " %s: %s.".formatted(failure.getKey(), failure.getValue().reason()))
            .collect(joining());
  }

  /// Stops a member whose cluster has been superseded. Otherwise, its first survey lets it admit
  /// writes.
  private Duration checkMember(
      Lifecycle lifecycle, NodeState.Running running, RunningMember local, List<Report> shared) {
    boolean isFirstSurvey = local.admission().awaitsSurvey();
    if (isFirstSurvey || !shared.isEmpty() || scheduler.nanos() - nextSurveyNanos >= 0) {
      // The first survey allows more time than a routine one. A sole member's routine survey sends
      // no request, so nobody would notice if its address now led to a successor.
      boolean asksAll = isFirstSurvey || shared.size() == 1;
      Survey survey = survey(running, local, asksAll ? List.of() : shared);
      Optional<Event> superseded = Succession.detect(running, survey);
      if (superseded.isPresent()) {
        supervisor.report(lifecycle, superseded.get());
        return POLL_INTERVAL;
      }
    }
    if (isFirstSurvey) {
      local.admission().admitWrites();
    }
    return confirmMembership(lifecycle, running, local);
  }

  /// Advances the join, or confirms that this node is still a member.
  private Duration confirmMembership(
      Lifecycle lifecycle, NodeState.Running running, RunningMember local) {
    long acknowledged;
    try {
      acknowledged = client.requestJoin(local, running.self(), formerPeers(running));
    } catch (Fault refusal) {
      boolean isOrphan =
          refusal.sentinel() == LogError.STATE_MISMATCH
              && survey(running, local, List.of()).foreigners().stream().anyMatch(peers::hasQuorum)
              && local.log().status().role() == MemberRole.JOINING;
      supervisor.report(lifecycle, new Event.Refused(refusal, isOrphan));
      // During a membership change, the leader is waiting to hear from the others. Poll again soon.
      return running.self().accepted() && refusal.sentinel() != LogError.MEMBERS_CHANGING
          ? SETTLED_POLL_INTERVAL
          : POLL_INTERVAL;
    }
    if (local.log().status().last().index() < acknowledged) {
      throw ClusterError.MEMBER_LOST_DATA.fault(
          "The log ends before acknowledged entry %s.", acknowledged);
    }

    supervisor.report(lifecycle, new Event.Confirmed(scheduler.nanos()));
    local.checkDivergence().ifPresent(local.failure()::complete);
    return SETTLED_POLL_INTERVAL;
  }

  /// Completes some reports, by asking at every known address that they do not account for.
  private Survey survey(NodeState.Running running, RunningMember local, List<Report> shared) {
    List<RaftMember> known =
        Stream.concat(local.log().members().stream(), formerPeers(running).stream()).toList();
    Duration timeout =
        local.admission().awaitsSurvey()
            ? PeerClient.COLD_START_TIMEOUT
            : PeerClient.STATUS_TIMEOUT;
    Set<String> addresses = new LinkedHashSet<>(settings.addressesOf(known));
    List<MemberStatus> responses = new ArrayList<>();
    for (Report report : shared) {
      if (!hidesAnotherNode(report)) {
        addresses.remove(report.member().httpAddress());
        report.status().ifPresent(responses::add);
      }
    }
    responses.addAll(peers.statuses(addresses, timeout).join());
    Survey survey = Survey.of(local.status(), known, responses);
    nextSurveyNanos = scheduler.nanos() + SURVEY_INTERVAL.toNanos();
    noteForeignPeers(survey);
    return survey;
  }

  /// A report omits the response of a different member at the same address, which may be running
  /// the cluster's successor.
  private boolean hidesAnotherNode(Report report) {
    return report.status().isEmpty() && peers.lastFailure(report.member().httpAddress()).isEmpty();
  }

  private void noteForeignPeers(Survey survey) {
    foreignPeerAdvice = survey.advice().filter(_ -> !survey.foreigners().isEmpty());
  }

  private static List<RaftMember> formerPeers(NodeState state) {
    return state.suspended().map(member -> member.log().members()).orElse(List.of());
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
