// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// A fault or an operator's intervention. It begins within a few milliseconds, so that it can
/// interrupt a call, and ends by itself. It is skipped if its member is down by then, or has
/// another incident of the same kind.
///
/// @param member counts from 1, and wraps around in a smaller cluster
/// @param duration until the fault ends, or from a rotation to the retirement. A snapshot, a leader
///   change, a rekey and a lost acknowledgment ignore it
public record Incident(Kind kind, int member, Duration duration) {
  /// What happens to the member, which is "it" below. Shrinking prefers the earlier kinds.
  public enum Kind {
    /// The cluster elects a leader, which may be the same one. The member plays no part.
    LEADER_CHANGE,
    /// It takes a snapshot, and purges some or all of its log.
    SNAPSHOT,
    /// It rotates the storage key, and then tries to retire the old one.
    STORAGE_KEY_ROTATION,
    /// It rotates the raft key, and then tries to retire the old one.
    RAFT_KEY_ROTATION,
    /// It applies no entries.
    LAG,
    /// Its requests reach the leader late and out of order.
    CONGESTION,
    /// The leader handles its requests, but the responses are lost.
    RESPONSE_LOSS,
    /// It reaches no other member.
    PARTITION,
    /// Its wall clock is off by up to [#MAX_CLOCK_SKEW].
    CLOCK_SKEW,
    /// Its wall clock is off by 60 days.
    CLOCK_JUMP,
    /// It is down, and loses any number of the latest commits that its store has not synced.
    CRASH,
    /// It is down, and then rebuilds its store from its snapshot and its log.
    STORE_LOSS,
    /// It restarts as two processes with copies of its store, which race for the same epochs.
    CLONE,
    /// It is down, and is then replaced by a new member with its name and an empty disk. Skipped if
    /// the cluster could not survive it: with fewer than three members, or during another
    /// replacement.
    REPLACEMENT,
    /// It replaces every key, after which every member rewrites its store.
    REKEY,
    /// It is down, and then rebuilds its store on the next of the [engines][Simulation#onEngines].
    /// Skipped unless there are at least two.
    ENGINE_SWITCH,
    /// The next transaction that writes reaches the leader. Its member, whichever that is, then
    /// gets no responses until a call has failed with `OUTCOME_UNKNOWN`. Skipped if nothing is
    /// written within two seconds.
    LOST_ACKNOWLEDGMENT
  }

  /// The most by which a [Kind#CLOCK_SKEW] shifts a clock, in either direction.
  public static final Duration MAX_CLOCK_SKEW = Duration.ofMillis(100);

  /// The durations to generate. There are few, so that shrinking is quick. The last one exceeds the
  /// time for which a call is retried.
  private static final List<Duration> DURATIONS =
      LongStream.of(0, 20, 100, 300, 1000, 3000, 10_000, 40_000)
          .mapToObj(Duration::ofMillis)
          .toList();

  public Incident {
    checkArgument(member > 0, "Members count from 1.");
    checkArgument(!duration.isNegative(), "The duration must not be negative.");
  }

  public static Arbitrary<Incident> any() {
    return of(Kind.values());
  }

  /// Generates incidents of some kinds, for up to five members.
  public static Arbitrary<Incident> of(Kind... kinds) {
    return Combinators.combine(
            Arbitraries.of(kinds), Arbitraries.of(1, 2, 3, 4, 5), Arbitraries.of(DURATIONS))
        .as(Incident::new);
  }
}
