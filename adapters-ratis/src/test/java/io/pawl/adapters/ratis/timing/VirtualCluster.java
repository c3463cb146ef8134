// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.timing;

import io.pawl.adapters.ratis.timing.SlownessDetector.Activity;
import io.pawl.adapters.ratis.timing.SlownessDetector.Sample;
import io.pawl.adapters.ratis.timing.SlownessDetector.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// A model of a cluster's timing, in which every member runs a real [SlownessDetector]. The leader,
/// at first member 0, appends an entry as soon as it has applied the previous one. The network is
/// instantaneous, and so are elections.
final class VirtualCluster {
  private static final int TICK_MILLIS = 50;
  private static final long SAMPLE_MILLIS = SlownessDetector.SAMPLE_INTERVAL.toMillis();

  /// A uniformly distributed number of milliseconds.
  record Latency(int min, int max) {
    static Latency of(int millis) {
      return new Latency(millis, millis);
    }
  }

  private final List<Node> members;
  private final Random random;
  private Node leader;
  private long now;
  private long term = 1;
  private long last;
  private long committed;
  private int stepDowns;

  VirtualCluster(int size, Latency sync, Random random) {
    this.members = Stream.generate(() -> new Node(sync)).limit(size).toList();
    this.random = random;
    this.leader = members.get(0);
  }

  List<Node> members() {
    return members;
  }

  Node member(int index) {
    return members.get(index);
  }

  int stepDowns() {
    return stepDowns;
  }

  List<Verdict> verdicts() {
    return members.stream().map(member -> member.verdict).toList();
  }

  /// Gives all disks a new latency, and completes the syncs in progress.
  void repairDisks(Latency sync) {
    for (Node member : members) {
      member.sync = sync;
      member.syncEndsAt = now;
    }
  }

  void run(Duration duration) {
    for (long end = now + duration.toMillis(); now < end; now += TICK_MILLIS) {
      members.forEach(Node::sync);
      committed = Math.max(committed, Math.min(leader.synced, quorumIndex(members.stream())));
      members.forEach(Node::apply);
      if (leader.applied == last) {
        last++;
      }
      if (now % SAMPLE_MILLIS == 0) {
        members.forEach(Node::sample);
        if (leader.verdict == Verdict.STEP_DOWN) {
          elect();
        }
      }
    }
  }

  private long quorumIndex(Stream<Node> voters) {
    return voters
        .map(voter -> voter.synced)
        .sorted(Comparator.reverseOrder())
        .skip(members.size() / 2)
        .findFirst()
        .orElse(-1L);
  }

  private Stream<Node> followers() {
    return members.stream().filter(member -> member != leader);
  }

  private void elect() {
    stepDowns++;
    term++;
    List<Node> candidates = followers().toList();
    leader = candidates.get(random.nextInt(candidates.size()));
  }

  private long draw(Latency latency) {
    return random.nextInt(latency.min(), latency.max() + 1);
  }

  /// A member. To apply an entry, it first computes, and then waits for its store.
  final class Node {
    Latency sync;
    Latency cpu = Latency.of(0);
    Latency store = Latency.of(0);

    private final SlownessDetector detector = new SlownessDetector();
    private Verdict verdict = Verdict.ON_TIME;
    private long syncing;
    private long synced;
    private long syncEndsAt;
    private long applying;
    private long applied;
    private long computingEndsAt;
    private long applyEndsAt;

    Node(Latency sync) {
      this.sync = sync;
    }

    private void sync() {
      if (syncing == synced && synced < last) {
        syncing = last;
        syncEndsAt = now + draw(sync);
      }
      if (now >= syncEndsAt) {
        synced = syncing;
      }
    }

    private void apply() {
      if (applying == applied && applied < commitIndex()) {
        applying = commitIndex();
        computingEndsAt = now + draw(cpu);
        applyEndsAt = computingEndsAt + draw(store);
      }
      if (now >= applyEndsAt) {
        applied = applying;
      }
    }

    private long commitIndex() {
      return Math.min(committed, synced);
    }

    private Activity activity() {
      if (now < computingEndsAt) {
        return Activity.COMPUTING;
      }
      return synced < last || applied < commitIndex() ? Activity.WAITING : Activity.IDLE;
    }

    private void sample() {
      verdict =
          detector.observe(
              new Sample(
                  term,
                  /* hasLeader= */ true,
                  /* isLeader= */ this == leader,
                  activity(),
                  last,
                  quorumIndex(followers()),
                  commitIndex(),
                  applied));
    }
  }
}
