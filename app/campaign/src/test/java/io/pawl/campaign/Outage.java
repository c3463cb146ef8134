// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.campaign.check.Recovery;
import io.pawl.campaign.cluster.Machine;
import io.pawl.core.harness.Background;
import io.pawl.core.harness.Network;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The faults of one round.
final class Outage {
  private final Round round;
  private final List<Machine> members;
  private final Map<Machine, FaultKind> victims = new LinkedHashMap<>();
  private final Queue<FaultKind.Remedy> remedies = new ConcurrentLinkedQueue<>();

  /// @param members all of them, starting with the leader
  Outage(Round round, List<Machine> members) {
    this.round = round;
    this.members = members;
    for (Round.Fault fault : round.faults()) {
      fault.target().select(members).forEach(victim -> victims.put(victim, fault.kind()));
    }
  }

  /// Injects all faults at once.
  void begin(Network network) {
    Random random = new Random(Double.doubleToLongBits(round.aim()));
    Background.forEach(
        List.copyOf(victims.entrySet()),
        victim ->
            remedies.add(victim.getValue().inject(victim.getKey(), network, isMinority(), random)));
  }

  /// Lets the faults last for the round's duration. If the cluster must tolerate them, they also
  /// last until it accepts a write.
  ///
  /// @return how long that took, if it was required
  Optional<Duration> endure() {
    Stopwatch elapsed = Stopwatch.createStarted();
    Optional<Duration> failover = Optional.empty();
    if (isMinority() && victims.values().stream().allMatch(FaultKind::isTolerated)) {
      List<Machine> healthy = members.stream().filter(it -> !victims.containsKey(it)).toList();
      failover = Optional.of(Recovery.awaitWrite(healthy));
    } else if (isElectionOnBusyDisks()) {
      failover = Optional.of(Recovery.awaitElection(members));
    }
    Uninterruptibles.sleepUninterruptibly(round.duration().minus(elapsed.elapsed()));
    return failover;
  }

  /// Ends all faults at once.
  void end() {
    Background.forEach(List.copyOf(remedies), FaultKind.Remedy::apply);
  }

  List<Machine> corruptedMembers() {
    return members.stream().filter(it -> victims.get(it) == FaultKind.CORRUPTION).toList();
  }

  private boolean isElectionOnBusyDisks() {
    return round.transition() == TransitionKind.ELECTION
        && victims.values().stream().allMatch(FaultKind.BUSY_DISK::equals);
  }

  private boolean isMinority() {
    return 2 * victims.size() < members.size();
  }

  @Override
  public String toString() {
    return "%s leads, and %s fail".formatted(members.get(0), victims.keySet());
  }
}
