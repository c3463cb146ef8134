// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import java.time.Duration;

/// Decides whether log entries take too long for proposals to meet their deadlines, and whether
/// another leader would do better.
///
/// It times three [stages][Stage] of an entry: this member's disk, the commit, and on the leader,
/// the followers. A slow commit with a healthy disk is blamed on the quorum. A leader with a slow
/// disk steps down, unless it *distrusts* its followers, because they were recently slow too.
///
/// The verdict depends only on the samples, and time is measured by counting them. A paused process
/// takes no samples, so a pause is not mistaken for a slow disk. Not thread-safe.
public final class SlownessDetector {
  public static final Duration SAMPLE_INTERVAL = Timeouts.ENTRY.dividedBy(10);

  private static final long ENTRY_SAMPLES = Timeouts.ENTRY.dividedBy(SAMPLE_INTERVAL);
  private static final long TOLERANCE_SAMPLES = Timeouts.TOLERANCE.dividedBy(SAMPLE_INTERVAL);

  /// After a slow entry, followers count as slow for this multiple of the time that they took, up
  /// to [#MAX_DISTRUST].
  private static final long DISTRUST_FACTOR = 8;

  private static final long MAX_DISTRUST = 4 * TOLERANCE_SAMPLES;

  public enum Activity {
    IDLE,
    /// Using the CPU. This does not count as slowness, because another leader would be just as
    /// busy.
    COMPUTING,
    /// Blocked on an entry. In a [Sample], that means waiting for the disk.
    WAITING
  }

  public enum Verdict {
    ON_TIME,
    /// Entries are late because of other members, or the network.
    SLOW_QUORUM,
    SLOW_DISK,
    /// The disk is slow, and the followers would do better. Given at most once per term.
    STEP_DOWN
  }

  /// A member's state at one moment.
  ///
  /// @param activity what this member is doing to store or apply an entry
  /// @param last the last index that this member has stored
  /// @param replicated on the leader, the last index that a quorum without it has stored, or -1 if
  ///   too few followers respond
  public record Sample(
      long term,
      boolean hasLeader,
      boolean isLeader,
      Activity activity,
      long last,
      long replicated,
      long committed,
      long applied) {}

  private final Stage disk = new Stage();
  private Stage followers = new Stage();
  private Stage commit = new Stage();
  private long term;
  private long lastAtStartOfTerm;
  private boolean hasSteppedDown;

  /// The number of samples until the followers count as healthy.
  private long distrust;

  /// Must be called once per [#SAMPLE_INTERVAL].
  public Verdict observe(Sample now) {
    if (now.term() != term) {
      startTerm(now);
    }
    boolean isApplyingBacklog = now.applied() > disk.position && now.applied() <= lastAtStartOfTerm;
    if (distrust > 0 && isApplyingBacklog) {
      // Keep treating the followers as slow. While a new leader applies its backlog, they get no
      // entry that would show their speed.
      distrust = MAX_DISTRUST;
    }
    disk.observe(now.activity(), now.applied());
    // Count the wait for a commit only once the log has changed in this term. Older entries stay
    // uncommitted while a restarted member receives a snapshot.
    boolean awaitsCommit = now.committed() < now.last() && now.last() != lastAtStartOfTerm;
    commit.observe(waitingIf(now.hasLeader() && awaitsCommit), now.committed());
    followers.observe(waitingIf(now.isLeader() && now.replicated() < now.last()), now.replicated());
    updateDistrust();
    return judge(now);
  }

  private void startTerm(Sample now) {
    term = now.term();
    lastAtStartOfTerm = now.last();
    followers = new Stage();
    commit = new Stage();
    hasSteppedDown = false;
  }

  private Verdict judge(Sample now) {
    if (!disk.isSlow) {
      return commit.isSlow ? Verdict.SLOW_QUORUM : Verdict.ON_TIME;
    }
    if (now.isLeader() && disk.isLate() && distrust == 0 && !hasSteppedDown) {
      hasSteppedDown = true;
      return Verdict.STEP_DOWN;
    }
    return Verdict.SLOW_DISK;
  }

  private static Activity waitingIf(boolean isPending) {
    return isPending ? Activity.WAITING : Activity.IDLE;
  }

  /// Updates how long the followers count as slow, during which the leader does not step down. They
  /// are healthy if they need less than half of [Timeouts#ENTRY]. That margin keeps leadership from
  /// moving between similar disks. Slow followers look idle while they wait for an even slower
  /// leader, so their slowness is remembered while the leader is waiting or late.
  private void updateDistrust() {
    boolean isLeaderOnTime = disk.waited <= 1 && disk.lateness == 0;
    long remembered = isLeaderOnTime ? 0 : Math.max(0, distrust - 1);
    boolean areFollowersHealthy = 2 * followers.waited < ENTRY_SAMPLES;
    long observed = areFollowersHealthy ? 0 : DISTRUST_FACTOR * followers.waited;
    distrust = Math.min(MAX_DISTRUST, Math.max(remembered, observed));
  }

  /// Tracks the lateness of one step in processing entries. An entry is *late* once it has waited
  /// for [Timeouts#ENTRY]. Time spent on late entries increases the lateness, and idle time or
  /// timely entries reduce it. The stage becomes slow when its lateness reaches the tolerance, and
  /// stays slow until the lateness is back at zero.
  private static final class Stage {
    /// The last index that has passed this stage.
    private long position;

    /// For how many samples the next entry has been waiting.
    private long waited;

    private long lateness;
    private boolean isSlow;

    void observe(Activity activity, long newPosition) {
      boolean hasWaitEnded = activity == Activity.IDLE || newPosition != position;
      if (hasWaitEnded) {
        if (!isLate()) {
          lateness = Math.max(0, lateness - Math.max(1, waited));
        }
        waited = 0;
      }
      position = newPosition;
      if (activity == Activity.WAITING) {
        waited++;
        if (isLate()) {
          // When an entry becomes late, all of its wait so far counts.
          long increase = waited == ENTRY_SAMPLES ? ENTRY_SAMPLES : 1;
          lateness = Math.min(TOLERANCE_SAMPLES, lateness + increase);
        }
      }
      isSlow = lateness == TOLERANCE_SAMPLES || (isSlow && lateness > 0);
    }

    boolean isLate() {
      return waited >= ENTRY_SAMPLES;
    }
  }
}
