// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import io.pawl.campaign.bank.BankKeyRetirement;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Backup;
import io.pawl.campaign.transition.Election;
import io.pawl.campaign.transition.FirstJoin;
import io.pawl.campaign.transition.KekReplacement;
import io.pawl.campaign.transition.Rekey;
import io.pawl.campaign.transition.SnapshotTransfer;
import io.pawl.campaign.transition.SteadyState;
import io.pawl.campaign.transition.Transition;
import java.util.List;

/// What the cluster is doing when the faults strike.
enum TransitionKind {
  STEADY_STATE,
  FIRST_JOIN,
  ELECTION,
  SNAPSHOT_TRANSFER,
  RETIREMENT,
  REKEY,
  KEK_REPLACEMENT,
  BACKUP;

  boolean needsPeers() {
    return this == FIRST_JOIN || this == ELECTION || this == SNAPSHOT_TRANSFER;
  }

  /// Whether a cluster goes through this only once, at the start of its life.
  boolean happensOnce() {
    return this == FIRST_JOIN;
  }

  /// Returns a new transition of this kind, which has not begun.
  ///
  /// @param members all of them, starting with the leader
  Transition create(Testbed cluster, List<Machine> members) {
    return switch (this) {
      case STEADY_STATE -> new SteadyState();
      case FIRST_JOIN -> new FirstJoin(cluster, members.get(0), members.get(1));
      case ELECTION -> new Election(cluster, members.get(0));
      case SNAPSHOT_TRANSFER -> new SnapshotTransfer(cluster, members.get(1));
      case RETIREMENT -> new BankKeyRetirement(cluster);
      case REKEY -> new Rekey(cluster);
      case KEK_REPLACEMENT -> new KekReplacement(cluster);
      case BACKUP -> new Backup(cluster, members.get(0));
    };
  }
}
