// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static java.util.Objects.requireNonNull;

import io.pawl.core.internal.node.monitor.ReadinessProblem.Kind;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Observes a running member, and remembers what it saw last. Observing can wait for a quorum or
/// for the disk, whereas `Node.health` and `Node.metrics` must return at once. Thread-safe.
public final class MemberMonitor {
  /// How long a member counts as ready without another observation. It exceeds the pause between
  /// two observations plus the timeout of a read barrier, so only a member that is stuck reaches
  /// it.
  private static final Duration MAX_SAMPLE_AGE = Duration.ofSeconds(5);

  private final Replica replica;
  private final Readiness readiness;
  private final Supplier<List<Report>> survey;
  private final Function<String, Optional<String>> whyUnreachable;
  private final Supplier<Optional<String>> pausedWork;
  private final AtomicReference<Sample> latest;

  /// The result of one observation, and when that observation began.
  private record Sample(long startNanos, Vitals vitals) {
    /// Observations may overlap, so the one that finishes last is not always the newest.
    Sample orLater(Sample other) {
      return other.startNanos - startNanos >= 0 ? other : this;
    }
  }

  /// @param survey returns the latest statuses of all members
  /// @param whyUnreachable returns a phrase for a member's address, if the reason is known
  /// @param pausedWork see [ClusterObservation#pausedWork]
  public MemberMonitor(
      Replica replica,
      Readiness readiness,
      Supplier<List<Report>> survey,
      Function<String, Optional<String>> whyUnreachable,
      Supplier<Optional<String>> pausedWork) {
    this.replica = replica;
    this.readiness = readiness;
    this.survey = survey;
    this.whyUnreachable = whyUnreachable;
    this.pausedWork = pausedWork;
    this.latest =
        new AtomicReference<>(
            new Sample(
                nanos(), Vitals.notServing(Kind.STARTING.because("This member is starting."))));
  }

  /// Observes the member. Blocks for as long as a read barrier does.
  public NodeObserver.Observation observe() {
    long start = nanos();
    List<ReadinessProblem> problems = readiness.check(replica);
    MemberStatus status = replica.consensus().cluster().self().get();
    ClusterObservation cluster =
        new ClusterObservation(
            status,
            replica.consensus().log().members(),
            survey.get(),
            KeyRing.storedIn(replica.state()),
            pausedWork.get());
    // Until a member has first caught up, it may have only a fraction of the rows, and old keys, so
    // neither is reported. A row count in the previous sample shows that it has caught up before.
    boolean hasCaughtUp = problems.isEmpty() || latest().rows().isPresent();
    Vitals vitals =
        new Vitals(
            problems.isEmpty() ? problems : withAbsentMembers(problems, cluster),
            status.writesRefused(),
            status.log().role() == MemberRole.LEADER,
            hasCaughtUp ? countRows() : OptionalLong.empty(),
            hasCaughtUp ? cluster.ring().flatMap(this::summarize) : Optional.empty());
    latest.accumulateAndGet(new Sample(start, vitals), Sample::orLater);
    return new NodeObserver.Observation(problems, Optional.of(cluster), latest());
  }

  /// Appends the unreachable and suspended members to a list of problems. Their absence does not by
  /// itself make this member unready, but may explain its other problems.
  private List<ReadinessProblem> withAbsentMembers(
      List<ReadinessProblem> problems, ClusterObservation cluster) {
    return Stream.concat(
            problems.stream(),
            cluster.absentees().map(this::describeAbsence).map(Kind.HINT::because))
        .toList();
  }

  private String describeAbsence(Report report) {
    RaftMember member = report.member();
    if (report.status().isPresent()) {
      return "%s is suspended.".formatted(member.node());
    }
    String reason = whyUnreachable.apply(member.httpAddress()).map(": "::concat).orElse("");
    return "%s is unreachable at %s%s.".formatted(member.node(), member.httpAddress(), reason);
  }

  /// Returns empty if the rows cannot be read, as while a snapshot is being installed.
  private OptionalLong countRows() {
    try {
      return OptionalLong.of(ApplicationRows.count(replica.state()));
    } catch (Fault _) {
      return OptionalLong.empty();
    }
  }

  /// Like [#countRows], returns empty if the store cannot be read.
  private Optional<RingSummary> summarize(KeyRing ring) {
    try {
      return Optional.of(RingSummary.of(ring, replica.state()));
    } catch (Fault _) {
      return Optional.empty();
    }
  }

  /// The result of the latest observation. A ready member counts as stuck if that is too old. Never
  /// blocks.
  public Vitals latest() {
    Sample sample = requireNonNull(latest.get());
    Duration age = Duration.ofNanos(nanos() - sample.startNanos());
    if (sample.vitals().problems().isEmpty() && age.compareTo(MAX_SAMPLE_AGE) > 0) {
      String stuck = "This member has not completed a health check for %s seconds. Check the disk.";
      return sample.vitals().withProblem(Kind.STUCK.because(stuck.formatted(age.toSeconds())));
    }
    return sample.vitals();
  }

  private long nanos() {
    return replica.ports().scheduler().nanos();
  }
}
