// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import io.pawl.core.internal.node.capacity.Shortage;
import io.pawl.core.internal.node.capacity.ShortagePolicy;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.Rules;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Admits the requests of untrusted clients while members are short of space. Thread-safe.
 *
 * <p>Clients must still be able to purge data and to revoke access, but must not be able to fill
 * the disk by repeating such a request. The leader admits one only if its target exists, and if no
 * proposal in flight is already removing that target. Clients cannot create new targets while
 * writes are refused, so the number of these exemptions is bounded.
 *
 * <p>The heap can hold 44% more rows than the {@linkplain RowCount row limit}, and writes stop 25%
 * above it at the latest. A restore may raise the total to 30% above the limit, so that the backup
 * of a full store can be restored. Credentials are issued up to 35% above it, so that clients can
 * still authenticate after any restore. The rest is for proposals in flight, and for the results of
 * purges and revocations.
 */
public final class ClientShortagePolicy implements ShortagePolicy {
  private static final int RESTORE_PERCENT = 30;
  private static final int CREDENTIAL_PERCENT = 35;

  private final Forecast forecast = new Forecast();

  /** The most rows that a member may have after a restore. */
  public static long maxTotalAfterRestore(RowCount rows) {
    return rows.limitPlus(RESTORE_PERCENT);
  }

  /** Whether credentials can still be issued and renewed, which continues after writes stop. */
  public static boolean hasRoomForCredentials(RowCount rows) {
    return rows.total() < rows.limitPlus(CREDENTIAL_PERCENT);
  }

  @Override
  public Optional<Result> admit(Proposal proposal, State state, Shortage worst) {
    Command command = proposal.command();
    Optional<Result> refusal = Optional.of(new Refused(worst.error(), worst.reason()));
    if (!worst.admits(command.priority())) {
      return mayPrecedeRestore(worst, state) ? retryLater(worst.reason()) : refusal;
    }
    return switch (command.priority()) {
      case CREDENTIAL, RESTORE, SWEEP, ESSENTIAL -> Optional.empty();
      case REVOCATION ->
          admitOnce(proposal, expected -> revokesSomething(command, expected), state);
      case PURGE ->
          removesRows(command, state)
              ? admitOnce(proposal, expected -> removesRows(command, expected), state)
              : refusal;
      case ROUTINE -> refusal;
    };
  }

  @Override
  public void afterSurvey() {
    forecast.expire();
  }

  @Override
  public Shortage tighten(Shortage shortage) {
    if (shortage.rows().stream().allMatch(ClientShortagePolicy::hasRoomForCredentials)) {
      return shortage;
    }
    return new Shortage(
        shortage.error(),
        shortage.reason() + " There is no headroom left for credentials.",
        Priority.RESTORE,
        shortage.rows(),
        shortage.revision());
  }

  /**
   * Whether this is a shortage of rows that may have been reported before a restore finished, whose
   * last step changes the rules. A restore can free many rows at once.
   */
  private static boolean mayPrecedeRestore(Shortage shortage, State state) {
    return shortage.rows().isPresent() && shortage.revision() < Rules.version(state);
  }

  /**
   * Admits a proposal if it would still have an effect after the proposals in flight have been
   * applied. Otherwise, asks for a retry.
   */
  private Optional<Result> admitOnce(Proposal proposal, Predicate<State> hasEffect, State state) {
    return forecast.addIf(hasEffect, proposal, state)
        ? Optional.empty()
        : retryLater(
            "A member is short of space, and the leader is waiting for a conflicting change.");
  }

  private static boolean revokesSomething(Command command, State state) {
    return command instanceof Revocation revocation && revocation.revokesSomethingIn(state);
  }

  private static boolean removesRows(Command command, State state) {
    return StateMachine.dryRun(state, command).writes().containsValue(Optional.empty());
  }

  /**
   * Refuses with {@code NO_LEADER}, because members of every release retry that error. A client
   * sees the refusal only if it persists.
   */
  private static Optional<Result> retryLater(String reason) {
    return Optional.of(new Refused(LogError.NO_LEADER, reason));
  }
}
