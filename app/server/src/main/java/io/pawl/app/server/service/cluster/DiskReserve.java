// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import com.google.common.primitives.Longs;
import io.pawl.app.api.DiskSpace;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Refused;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Guard;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.Register;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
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
  /** How many missed surveys expire a member's report, so that a dead member cannot stop writes. */
  public static final int MAX_MISSED_SURVEYS = 20;

  /** The smallest default reserve. It allows for bursts of writes by an engine or a snapshot. */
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
  public Optional<Result> admit(Proposal proposal, State state) {
    return worstShortage()
        .filter(shortage -> !isAlwaysAdmitted(proposal, state))
        .flatMap(shortage -> admit(proposal, state, shortage));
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

  /**
   * Whether a proposal bypasses the reserve, because clients cannot cause it repeatedly. That
   * includes a member's registration under a ring key, but not under keys that clients can add.
   */
  private static boolean isAlwaysAdmitted(Proposal proposal, State state) {
    return proposal.command().priority() == Priority.ESSENTIAL
        || (proposal.command() instanceof Register register
            && proposal.guard().equals(Guard.NONE)
            && KeyTable.get(state, register.registration().dek()).isPresent());
  }

  private Optional<Result> admit(Proposal proposal, State state, Shortage shortage) {
    if (proposal.id().seenRevision() > state.revision()) {
      // The idempotency key may still be valid: a follower can apply an entry before the leader.
      return retryLater("The leader has not reached the revision in the key.");
    }
    // An earlier attempt may have taken effect while there was more space.
    Optional<Result> settled = StateMachine.resultWithoutDeciding(state, proposal);
    if (settled.isPresent()) {
      return settled;
    }
    Command command = proposal.command();
    boolean mayCleanUp = !shortage.space().isBelowFloor();
    Optional<Result> refusal =
        Optional.of(new Refused(StoreError.DISK_SPACE_LOW, explain(shortage)));
    return switch (command.priority()) {
      case ESSENTIAL -> Optional.empty();
      case REVOCATION -> admitOnce(proposal, command::revokesSomethingIn, state);
      case SWEEP -> mayCleanUp ? Optional.empty() : refusal;
      case PURGE ->
          mayCleanUp && removesRows(command, state)
              ? admitOnce(proposal, expected -> removesRows(command, expected), state)
              : refusal;
      case ROUTINE -> refusal;
    };
  }

  /** Admits a proposal if it has an effect after those in flight. Otherwise, asks for a retry. */
  private Optional<Result> admitOnce(Proposal proposal, Predicate<State> hasEffect, State state) {
    return forecast.addIf(hasEffect, proposal, state)
        ? Optional.empty()
        : retryLater("Disk space is low, and the leader is waiting for a conflicting change.");
  }

  private static boolean removesRows(Command command, State state) {
    return StateMachine.dryRun(state, command).writes().containsValue(Optional.empty());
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

  /** A refusal that members of every release retry, so a client sees it only if it persists. */
  private static Optional<Result> retryLater(String reason) {
    return Optional.of(new Refused(LogError.NO_LEADER, reason));
  }
}
