// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.adapters.ratis.relay.LocalLeader;
import io.pawl.adapters.ratis.timing.SlownessDetector;
import io.pawl.adapters.ratis.timing.SlownessDetector.Activity;
import io.pawl.adapters.ratis.timing.SlownessDetector.Sample;
import io.pawl.adapters.ratis.timing.SlownessDetector.Verdict;
import io.pawl.adapters.ratis.timing.StallDetector;
import io.pawl.adapters.ratis.timing.Timeouts;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces a leader that still sends heartbeats, but cannot do its work: the [SlownessDetector]
/// finds it slow, the [StallDetector] finds that it cannot append, or the followers cannot connect
/// to it. Raft alone would keep such a leader forever.
///
/// It runs on every member, and also describes the problems that it finds, for the member's status.
final class HealthMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
  private static final Duration PING_INTERVAL = Timeouts.TOLERANCE.dividedBy(4);

  /// A thread that waits for the disk uses less CPU time than this between two samples.
  private static final Duration MIN_COMPUTING_TIME = Duration.ofMillis(1);

  private final LogStateMachine stateMachine;
  private final RaftServer.Division division;
  private final RatisPatches patches;
  private final LocalLeader local;
  private final Runnable pingLeader;
  private final ThreadOwner threads = new ThreadOwner();
  private final Executor thread = threads.pool(ThreadRole.LOG_HEALTH, 1);
  private volatile Verdict verdict = Verdict.ON_TIME;

  /// Why this member gave up the leadership, for as long as it counts as stalled.
  private volatile Optional<String> stallProblem = Optional.empty();

  // Only the checks use these fields, and no two checks overlap.
  private final SlownessDetector slownessDetector = new SlownessDetector();
  private final StallDetector stallDetector = new StallDetector();
  private Duration lastCpuTime = Duration.ZERO;

  /// @param pingLeader shows the leader that this member can connect to it, without blocking
  HealthMonitor(
      LogStateMachine stateMachine,
      RaftServer.Division division,
      RatisPatches patches,
      LocalLeader local,
      Runnable pingLeader) {
    this.stateMachine = stateMachine;
    this.division = division;
    this.patches = patches;
    this.local = local;
    this.pingLeader = pingLeader;
  }

  /// Must be called once the log has started.
  void start() {
    repeat(this::checkProgress, SlownessDetector.SAMPLE_INTERVAL);
    repeat(this::checkConnections, PING_INTERVAL);
  }

  private void repeat(Runnable check, Duration interval) {
    threads.repeat(thread, interval, interval, () -> runReportingFailures(check));
  }

  private void runReportingFailures(Runnable check) {
    try {
      check.run();
    } catch (RuntimeException e) {
      // A division that has closed can throw anything.
      if (division.getInfo().isAlive()) {
        LOG.error("A health check of the log failed.", e);
      }
    } catch (Error e) {
      stateMachine.notifyLogFailed(e, /* failedEntry= */ null);
    }
  }

  /// Returns why this member can neither serve nor lead, if its disk is slow or it has stalled.
  Optional<String> ownProblem() {
    return switch (verdict) {
      case SLOW_DISK, STEP_DOWN ->
          Optional.of("The disk is too slow for writes to meet their deadline. Check the device.");
      case ON_TIME, SLOW_QUORUM -> stallProblem;
    };
  }

  /// Returns why writes time out, if the cause is not this member's disk. Such a problem does not
  /// make this member ineligible to lead.
  Optional<String> quorumProblem() {
    if (verdict != Verdict.SLOW_QUORUM) {
      return Optional.empty();
    }
    String advice =
        division.getRaftConf().getCurrentPeers().size() > 1
            ? "Check the other members' disks, and the network."
            : "Check that this process has enough CPU time and memory.";
    return Optional.of("Log entries take too long to commit. " + advice);
  }

  private void checkProgress() {
    Sample now = sample();
    checkSlowness(now);
    checkStall(now);
  }

  private void checkSlowness(Sample now) {
    verdict = slownessDetector.observe(now);
    if (verdict == Verdict.STEP_DOWN) {
      LOG.warn("Stepping down as the leader, because the disk is too slow. Check the device.");
      local.stepDown();
    }
  }

  private void checkStall(Sample now) {
    Optional<String> cause = local.unservedWrite();
    if (stallDetector.observe(now, /* hasWrite= */ cause.isPresent())) {
      String problem =
          "This member could not append to the log, so it gave up the leadership. %s If this recurs although the KEK is available, restart the node."
              .formatted(cause.orElseThrow());
      LOG.warn(problem);
      stallProblem = Optional.of(problem);
      local.stepDown();
    } else if (!stallDetector.isOnProbation()) {
      stallProblem = Optional.empty();
    }
  }

  /// Never blocks, even while a thread that holds Ratis' locks waits for the disk.
  private Sample sample() {
    DivisionInfo info = division.getInfo();
    boolean isLeader = info.isLeader();
    long committed = division.getRaftLog().getLastCommittedIndex();
    return new Sample(
        info.getCurrentTerm(),
        /* hasLeader= */ info.getLeaderId() != null,
        isLeader,
        sampleActivity(stateMachine.isApplying(committed)),
        stateMachine.lastPosition(patches.lastEntry()).index(),
        isLeader ? local.followerHealth().replicatedWithoutLeader() : RaftLog.INVALID_LOG_INDEX,
        committed,
        RatisPatches.deliveredIndex(division));
  }

  /// Returns what this member is doing, judging by the CPU time used since the previous call.
  private Activity sampleActivity(boolean isApplying) {
    Duration cpuTime = stateMachine.applyingCpuTime();
    boolean hasComputed = cpuTime.minus(lastCpuTime).compareTo(MIN_COMPUTING_TIME) > 0;
    lastCpuTime = cpuTime;
    if (isApplying && hasComputed) {
      return Activity.COMPUTING;
    }
    return isApplying || patches.isWaitingForDisk(division) ? Activity.WAITING : Activity.IDLE;
  }

  /// On a follower, pings the leader. On the leader, looks for followers whose pings do not arrive,
  /// and hands the leadership to one of them if they are a majority.
  private void checkConnections() {
    if (!local.isReady()) {
      local.followerHealth().resetRelayTimeouts();
      pingLeader.run();
      return;
    }
    Set<String> partitioned = local.followerHealth().followersUnableToRelay(Timeouts.TOLERANCE);
    boolean isMajority = 2 * partitioned.size() > division.getRaftConf().getCurrentPeers().size();
    if (isMajority) {
      LOG.warn(
          "Transferring leadership, because these members cannot connect to this one: {}. Check the firewall and the advertised address.",
          partitioned);
      local.transferLeadership(partitioned);
    }
  }

  @Override
  public void close() {
    threads.close();
  }
}
