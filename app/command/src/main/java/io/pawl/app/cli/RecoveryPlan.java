// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.peers.MemberStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// The result of `pawl recover` without `--yes`: the member to recover from, and whether that could
/// lose a write. The components are the fields that `--json` prints.
///
/// @param address the member's own HTTP address
/// @param addr the value of `--addr` that recovers on this member, and still asks all others
/// @param last the end of the member's log
/// @param missing the members that no node has reached
/// @param damaged the members that have later entries, which may not be readable
/// @param risk empty if a recovery without loss is possible
/// @param problems what is wrong at the addresses that have no member
record RecoveryPlan(
    String member,
    String address,
    String addr,
    LogPosition last,
    List<String> missing,
    List<String> damaged,
    Optional<String> risk,
    List<String> problems) {
  private static final Comparator<MemberStatus> BY_END_OF_LOG =
      Comparator.comparing(it -> it.log().last(), LogPosition.BY_RECENCY);

  /// Chooses the member to recover from. It prefers one from which a recovery loses nothing, then
  /// one with an undamaged log, and then the newest log. A damaged log ranks lower because only a
  /// replay shows how much of it is usable.
  ///
  /// @throws Fault `ALREADY_RECOVERED`
  static RecoveryPlan of(RecoveryCheck check) {
    List<MemberStatus> reachable = check.cluster().reachable();
    Comparator<MemberStatus> bySuitability =
        Comparator.comparing((MemberStatus it) -> check.riskOn(it).isEmpty())
            .thenComparing(it -> it.log().role().hasCompleteLog())
            .thenComparing(BY_END_OF_LOG);
    MemberStatus best =
        reachable.stream()
            .max(bySuitability)
            .orElseThrow(() -> ClusterError.NOT_INITIALIZED.fault("No reachable node has data."));
    check.requireNoSuccessor(best);
    return new RecoveryPlan(
        best.member().node(),
        best.member().httpAddress(),
        check.urlsStartingWith(best),
        best.log().last(),
        check.missingMembers(),
        reachable.stream()
            .filter(it -> BY_END_OF_LOG.compare(it, best) > 0)
            .map(it -> it.member().node())
            .toList(),
        check.riskOn(best),
        check.survey().problems());
  }

  @Override
  public String toString() {
    String caveat =
        damaged.isEmpty()
            ? ""
            : ", except for damaged ones (%s), where a recovery may save more"
                .formatted(String.join(", ", damaged));
    StringJoiner lines = new StringJoiner("\n");
    lines.add(
        "%s has the newest log of the reachable members%s. It ends at %s. Unreachable members: %s."
            .formatted(
                member, caveat, last, missing.isEmpty() ? "none" : String.join(", ", missing)));
    problems.forEach(lines::add);
    return lines.add(advice()).toString();
  }

  private String advice() {
    if (risk.isEmpty()) {
      return "To recover from %s without loss, run again with --yes --addr %s"
          .formatted(member, addr);
    }
    return """
    A recovery could now lose acknowledged writes. %s
    First start every member that still has its disk, and check its volume. Then run again with every node's current address in --addr.
    Only if that data is lost for good, accept the loss with --force --addr %s\
    """
        .formatted(risk.get(), addr);
  }
}
