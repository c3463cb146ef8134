// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.pawl.adapters.ratis.patched.reflect.LogHook;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a leader that still sends heartbeats, but cannot do its work (ADR 0069): its disk has
 * stalled, or the followers cannot connect to it. Raft alone would keep such a leader forever.
 */
final class Watchdog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  /**
   * How long a stall may last. Far longer than a sync on a slow disk, and short enough to have a
   * new leader in ten seconds.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration RELAY_INTERVAL = Duration.ofSeconds(1);

  private final RaftServer.Division division;
  private final LocalLeader local;
  private final DiskMonitor disk;
  private final Runnable relay;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("pawl-watchdog").setDaemon(true).build());

  /** The last term in which this member stepped down. Confined to the timer's thread. */
  private long resignedTerm;

  /**
   * @param relay sends a request to the leader, without blocking
   */
  Watchdog(
      LogStateMachine stateMachine,
      RaftServer.Division division,
      LogHook log,
      LocalLeader local,
      Runnable relay) {
    this.division = division;
    this.local = local;
    this.relay = relay;
    this.disk =
        new DiskMonitor(
            () ->
                log.isWaitingForDisk()
                    || stateMachine.isApplying(division.getRaftLog().getLastCommittedIndex()),
            () -> division.getRaftLog().getFlushIndex() + stateMachine.deliveredIndex(),
            TIMEOUT.dividedBy(POLL_INTERVAL));
  }

  /** Must be called once the log has started. */
  void start() {
    repeat(this::checkDisk, POLL_INTERVAL);
    repeat(this::checkRelays, RELAY_INTERVAL);
  }

  private void repeat(Runnable check, Duration interval) {
    Runnable guarded =
        () -> {
          try {
            check.run();
          } catch (RuntimeException e) {
            // The timer would swallow the exception, and never run the check again.
            if (division.getInfo().isAlive()) {
              LOG.error("A health check of the log failed.", e);
            }
          }
        };
    timer.scheduleWithFixedDelay(
        guarded, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns why this member can neither serve nor lead, if its disk has stalled. */
  Optional<String> problem() {
    return disk.isStalled()
        ? Optional.of(
            "The disk has not completed a write for more than %s seconds. Check the device."
                .formatted(TIMEOUT.toSeconds()))
        : Optional.empty();
  }

  private void checkDisk() {
    disk.poll();
    DivisionInfo info = division.getInfo();
    // With fewer than three members, no other can be elected without this one's vote.
    boolean isReplaceable = division.getRaftConf().getCurrentPeers().size() >= 3;
    if (disk.isStalled()
        && info.isLeader()
        && isReplaceable
        && info.getCurrentTerm() > resignedTerm) {
      resignedTerm = info.getCurrentTerm();
      LOG.warn("Stepping down as the leader, because the disk has stalled.");
      local.stepDown();
    }
  }

  /**
   * Followers send the leader a request every second, so it can detect those that cannot connect.
   */
  private void checkRelays() {
    if (!local.isReady()) {
      relay.run();
      return;
    }
    Set<String> partitioned = local.followersUnableToRelay(TIMEOUT);
    if (2 * partitioned.size() > division.getRaftConf().getCurrentPeers().size()) {
      LOG.warn(
          "Transferring leadership, because these members cannot connect to this one: {}. Check the firewall and the advertised address.",
          partitioned);
      var unused = local.transferLeadership(partitioned);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
