// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.membership;

import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.Lifecycle;
import io.pawl.core.internal.node.lifecycle.NodeState;
import io.pawl.core.internal.node.lifecycle.Succession;
import io.pawl.core.internal.node.lifecycle.Survey;
import io.pawl.core.internal.node.member.RunningMember;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.supervisor.Supervisor;
import io.pawl.core.internal.replica.cluster.PeriodicSurvey;
import io.pawl.core.internal.replica.cluster.PeriodicSurvey.Round;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Polls the peers, and reports to the [Lifecycle] what it finds. While no member is running, it
/// has the [ClusterSearch] look for a cluster to join. After that, it checks every few seconds that
/// the member still belongs to the cluster, has lost no entries, has not diverged from the others,
/// and has not been [superseded][Succession].
///
/// Those checks keep step with the member's [PeriodicSurvey], and use its responses, so that no
/// member is asked for its status twice.
public final class Membership implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /// The pause between polls once the cluster has accepted the member.
  private static final Duration SETTLED_POLL_INTERVAL = Duration.ofSeconds(2);

  private static final Duration KEK_RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(2);

  private final NodeSettings settings;
  private final PeerClient peers;
  private final ClusterSearch search;
  private final JoinClient client;
  private final Supervisor supervisor;
  private final Scheduler scheduler;

  private volatile boolean isClosed;
  private volatile Optional<String> foreignPeerAdvice = Optional.empty();

  // Confined to the polling thread.
  private long nextSurveyNanos;

  public Membership(NodeResources resources, Supervisor supervisor) {
    this.settings = resources.settings();
    this.peers = resources.peers();
    this.search = new ClusterSearch(resources, this::setForeignPeerAdvice);
    this.client = new JoinClient(settings, resources.directory(), peers);
    this.supervisor = supervisor;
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
      List<Report> routine = List.of();
      while (!isClosed) {
        Duration pause = poll(routine);
        routine = awaitRoutineSurvey(pause);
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
  /// @param routine the reports of a routine survey that has just ended, if one has
  private Duration poll(List<Report> routine) {
    Lifecycle lifecycle = supervisor.lifecycle();
    NodeState state = lifecycle.state();
    Optional<RunningMember> local =
        supervisor.runningMember().filter(_ -> state instanceof NodeState.Running);
    try {
      return switch (state) {
        case NodeState.Running running when local.isPresent() ->
            checkMember(lifecycle, running, local.get(), routine);
        case NodeState.AwaitingKek _ -> {
          supervisor.report(lifecycle, new Event.Retry());
          yield KEK_RETRY_INTERVAL;
        }
        case NodeState.Empty _, NodeState.Suspended _ -> {
          supervisor.report(lifecycle, search.find(lifecycle));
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

  /// Surveys the peers if that is due, and reports a cluster that has been superseded. Unless it
  /// has been, lets the member admit writes, and asks the leader to confirm the member.
  private Duration checkMember(
      Lifecycle lifecycle, NodeState.Running running, RunningMember local, List<Report> routine) {
    boolean isFirstSurvey = local.admission().awaitsSurvey();
    if (isFirstSurvey || !routine.isEmpty() || isSurveyOverdue()) {
      // The routine reports are not enough in two cases. The first survey must wait longer for
      // responses than a routine one does. And a sole member's routine survey sends no request, so
      // it would not notice if the member's own address now led to a successor.
      boolean asksAll = isFirstSurvey || routine.size() == 1;
      Survey survey = survey(running, local, asksAll ? List.of() : routine);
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

  private boolean isSurveyOverdue() {
    return scheduler.nanos() - nextSurveyNanos >= 0;
  }

  /// Advances the join, or confirms that this node is still a member.
  private Duration confirmMembership(
      Lifecycle lifecycle, NodeState.Running running, RunningMember local) {
    long acknowledged;
    try {
      acknowledged = client.requestJoin(local, running.self(), running.formerPeers());
    } catch (Fault refusal) {
      boolean isOrphan = refusal.sentinel() == LogError.STATE_MISMATCH && isOrphan(running, local);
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

  /// Whether the member has yet to be added to its cluster, while a peer has a quorum in another.
  private boolean isOrphan(NodeState.Running running, RunningMember local) {
    return survey(running, local, List.of()).foreigners().stream().anyMatch(peers::hasQuorum)
        && local.log().status().role() == MemberRole.JOINING;
  }

  /// Surveys every known address. Sends a request only to those that the routine reports do not
  /// cover.
  private Survey survey(NodeState.Running running, RunningMember local, List<Report> routine) {
    List<RaftMember> known =
        Stream.concat(local.log().members().stream(), running.formerPeers().stream()).toList();
    Duration timeout =
        local.admission().awaitsSurvey()
            ? PeerClient.COLD_START_TIMEOUT
            : PeerClient.STATUS_TIMEOUT;
    Set<String> addresses = new LinkedHashSet<>(settings.addressesOf(known));
    List<MemberStatus> responses = new ArrayList<>();
    for (Report report : routine) {
      if (!hidesAnotherNode(report)) {
        addresses.remove(report.member().httpAddress());
        report.status().ifPresent(responses::add);
      }
    }
    responses.addAll(peers.statuses(addresses, timeout).join());
    Survey survey = Survey.of(local.status(), known, responses);
    nextSurveyNanos = scheduler.nanos() + SURVEY_INTERVAL.toNanos();
    foreignPeerAdvice = survey.foreignPeerAdvice();
    return survey;
  }

  /// Whether a report has no status although its address has responded. The response then came from
  /// a different member, which may be running the cluster's successor.
  private boolean hidesAnotherNode(Report report) {
    return report.status().isEmpty() && peers.lastFailure(report.member().httpAddress()).isEmpty();
  }

  private void setForeignPeerAdvice(Optional<String> advice) {
    foreignPeerAdvice = advice;
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
