// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.Report;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Keeps a member informed about all members. A *survey* asks each of them for its status. Surveys
/// may overlap, so that a member that never responds does not make them less frequent. Thread-safe.
///
/// A *routine* survey starts every two seconds. Others start in between while a member is
/// unhealthy, and on a leader that is taking writes. Anything that needs the members' statuses
/// regularly shares these surveys.
public final class PeriodicSurvey implements Runnable {
  /// How often to call [#run].
  public static final Duration INTERVAL = Duration.ofMillis(500);

  /// How often the leader surveys while it takes writes, or any member is unhealthy. Its admission
  /// control depends on the results.
  private static final int INTERVALS_PER_LEADER_SURVEY = 1;

  /// How often a follower surveys while any member is unhealthy.
  private static final int INTERVALS_PER_FOLLOWER_SURVEY = 2;

  /// How often every member surveys in any case. It must be a multiple of the other periods.
  private static final int INTERVALS_PER_ROUTINE_SURVEY = 4;

  private final Supplier<CompletableFuture<List<Report>>> askAllMembers;
  private final Supplier<ReplicatedLog.Status> logStatus;
  private final Consumer<List<Report>> listener;

  private long intervalCount;
  private long committedAtLastInterval;
  private long lastDeliveredInterval = -1;
  private volatile List<Report> latest = List.of();
  private CompletableFuture<Round> nextRoutine = new CompletableFuture<>();

  /// A survey that has started.
  ///
  /// @param reports completes once every member has responded or timed out
  public record Round(CompletableFuture<List<Report>> reports) {}

  /// @param listener receives one survey at a time, and never an older one after a newer one. It
  ///   must not block
  public PeriodicSurvey(
      Supplier<CompletableFuture<List<Report>>> askAllMembers,
      Supplier<ReplicatedLog.Status> logStatus,
      Consumer<List<Report>> listener) {
    this.askAllMembers = askAllMembers;
    this.logStatus = logStatus;
    this.listener = listener;
  }

  /// Starts a survey if one is due, without waiting for it.
  @Override
  public void run() {
    long interval = nextInterval();
    if (interval % intervalsPerSurvey(logStatus.get()) == 0) {
      Round round = new Round(askAllMembers.get());
      round.reports().thenAccept(reports -> deliver(interval, reports));
      if (interval % INTERVALS_PER_ROUTINE_SURVEY == 0) {
        takeNextRoutine().complete(round);
      }
    }
  }

  /// Completes when the next routine survey starts, which it never does once the member has
  /// stopped.
  public synchronized CompletableFuture<Round> nextRoutine() {
    return nextRoutine;
  }

  private synchronized CompletableFuture<Round> takeNextRoutine() {
    CompletableFuture<Round> current = nextRoutine;
    nextRoutine = new CompletableFuture<>();
    return current;
  }

  /// Returns the most recent survey, which is empty until the first one has completed.
  public List<Report> latest() {
    return latest;
  }

  private synchronized long nextInterval() {
    return intervalCount++;
  }

  /// Call this once in each interval, because it notes the commit index for the next comparison.
  private synchronized int intervalsPerSurvey(ReplicatedLog.Status status) {
    boolean isIdle = status.committed() == committedAtLastInterval;
    committedAtLastInterval = status.committed();
    boolean isHealthy = !latest.isEmpty() && latest.stream().allMatch(PeriodicSurvey::isHealthy);
    if (status.role() == MemberRole.LEADER) {
      return isHealthy && isIdle ? INTERVALS_PER_ROUTINE_SURVEY : INTERVALS_PER_LEADER_SURVEY;
    }
    return isHealthy ? INTERVALS_PER_ROUTINE_SURVEY : INTERVALS_PER_FOLLOWER_SURVEY;
  }

  private static boolean isHealthy(Report report) {
    return report
        .status()
        .filter(it -> ClusterView.isFitToLead(it) && it.writesRefused().isEmpty())
        .isPresent();
  }

  private synchronized void deliver(long interval, List<Report> reports) {
    if (interval > lastDeliveredInterval) {
      lastDeliveredInterval = interval;
      latest = reports;
      listener.accept(reports);
    }
  }
}
