// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.cluster;

import com.google.common.primitives.Longs;
import io.pawl.domain.Command;
import io.pawl.domain.Guard;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.ports.DiskSpace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The leader's admission control, which keeps clients from filling any member's disk. Every entry
 * takes space, even one that is refused or changes nothing. So while a member is below its reserve,
 * the leader appends a client's proposal only if it revokes or purges something that no earlier
 * proposal will. A client cannot create such things in the meantime, so it runs out of exemptions.
 * Thread-safe.
 */
public final class DiskReserve {
  /** How many surveys a member's last report outlasts. A dead member must not stop writes. */
  public static final int MAX_MISSED_SURVEYS = 20;

  /** An engine can write a lot at once, and so can a snapshot. */
  private static final long MIN_DEFAULT_BYTES = 512L << 20;

  private static final long MAX_DEFAULT_BYTES = 4L << 30;

  private final String self;
  private final Supplier<DiskSpace> ownSpace;

  /** The members that were below their reserve when they last reported, by id. */
  private volatile Map<String, Shortage> shortages = Map.of();

  private final Forecast forecast = new Forecast();

  private record Shortage(String node, DiskSpace space, int missedSurveys) {}

  /**
   * @param self this member's node name
   * @param ownSpace called for every proposal, so it must be fast
   */
  public DiskReserve(String self, Supplier<DiskSpace> ownSpace) {
    this.self = self;
    this.ownSpace = ownSpace;
  }

  /** A twentieth of the disk, between 512 MiB and 4 GiB, but at most half of a small disk. */
  public static long defaultFor(long diskBytes) {
    return Math.min(
        diskBytes / 2,
        Longs.constrainToRange(diskBytes / 20, MIN_DEFAULT_BYTES, MAX_DEFAULT_BYTES));
  }

  /** Takes note of the members' free space. Call this periodically. */
  public synchronized void observe(List<ClusterView.Report> survey) {
    Map<String, Shortage> current = new HashMap<>();
    for (ClusterView.Report report : survey) {
      report
          .status()
          .map(status -> new Shortage(report.member().node(), status.disk(), 0))
          .or(() -> lastReported(report.member().id()))
          .filter(it -> it.space().isBelowReserve() && it.missedSurveys() <= MAX_MISSED_SURVEYS)
          .ifPresent(shortage -> current.put(report.member().id(), shortage));
    }
    shortages = current;
    forecast.expire();
  }

  private Optional<Shortage> lastReported(String member) {
    return Optional.ofNullable(shortages.get(member))
        .map(last -> new Shortage(last.node(), last.space(), last.missedSurveys() + 1));
  }

  /** Runs on the leader, for every proposal. Returns a result if it must not be appended. */
  public Optional<Result> admit(Proposal proposal, OrderedBytes rows) {
    return worstShortage()
        .filter(shortage -> !isAlwaysAdmitted(proposal, new State(rows)))
        .flatMap(shortage -> admit(proposal, rows, shortage));
  }

  private Optional<Shortage> worstShortage() {
    DiskSpace own = ownSpace.get();
    if (!own.isBelowReserve() && shortages.isEmpty()) {
      return Optional.empty();
    }
    List<Shortage> all = new ArrayList<>(shortages.values());
    if (own.isBelowReserve()) {
      all.add(new Shortage(self, own, 0));
    }
    return all.stream().max(Comparator.comparing(shortage -> shortage.space().isBelowFloor()));
  }

  /** What no client can repeat. */
  private static boolean isAlwaysAdmitted(Proposal proposal, State state) {
    Command command = proposal.command();
    if (command instanceof Command.Register register) {
      // A process registers once per key, and clients can add transit keys but not keys of the
      // ring.
      return proposal.guard().equals(Guard.NONE)
          && state.keys().get(register.registration().dek()).isPresent();
    }
    // Only operators can change a principal's own policy.
    return (command instanceof Command.PutPolicy put && put.policy().name().isOwnedByPrincipal())
        || (command instanceof Command.DeletePolicy delete && delete.name().isOwnedByPrincipal())
        || command instanceof Command.Bootstrap
        || command instanceof Command.Noop;
  }

  private Optional<Result> admit(Proposal proposal, OrderedBytes rows, Shortage shortage) {
    State state = new State(rows);
    if (proposal.id().seenRevision() > state.revision()) {
      // The key may be valid, because a follower can apply an entry before the leader does.
      return retryLater("The leader has not reached the revision in the key.");
    }
    // An earlier attempt may have taken effect while there was more space.
    Optional<Result> settled = StateMachine.resultWithoutDeciding(state, proposal);
    if (settled.isPresent()) {
      return settled;
    }
    if (proposal.isRevocation()) {
      return admitOnce(proposal, proposal::revokesSomethingIn, rows);
    }
    Command command = proposal.command();
    if (!shortage.space().isBelowFloor()) {
      if (command instanceof Command.SweepMount) {
        return Optional.empty();
      }
      if (purges(command, state)) {
        return admitOnce(proposal, expected -> purges(command, expected), rows);
      }
    }
    return Optional.of(new Refused(Sentinel.DISK_SPACE_LOW, explain(shortage)));
  }

  /** A retry reads the state again, and so finds out whether anything is left to remove. */
  private Optional<Result> admitOnce(
      Proposal proposal, Predicate<State> hasEffect, OrderedBytes rows) {
    return forecast.addIf(hasEffect, proposal, rows)
        ? Optional.empty()
        : retryLater("Disk space is low, and the leader is waiting for a conflicting change.");
  }

  /** Whether a command would remove versions of a value for good, without storing any. */
  private static boolean purges(Command command, State state) {
    if (!(command instanceof Command.Write write) || write.changes().size() > 1) {
      return false;
    }
    ValueChange change = write.changes().get(0);
    return (change instanceof Delete || change instanceof Mark)
        && StateMachine.removesRows(state, write);
  }

  private static String explain(Shortage shortage) {
    DiskSpace space = shortage.space();
    return "%s has %s bytes of free disk space and reserves %s, so the cluster accepts only %s."
        .formatted(
            shortage.node(),
            space.free(),
            space.reserve(),
            space.isBelowFloor() ? "revocations" : "revocations, and purges of existing values");
  }

  /** Members of every version retry after this refusal, so a client sees it only if it persists. */
  private static Optional<Result> retryLater(String reason) {
    return Optional.of(new Refused(Sentinel.NO_LEADER, reason));
  }
}
