// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.secrets.plugin.campaign.cluster.Machine;
import io.pawl.secrets.plugin.campaign.cluster.Testbed;
import io.pawl.secrets.plugin.campaign.transition.Backup;
import io.pawl.secrets.plugin.campaign.transition.Election;
import io.pawl.secrets.plugin.campaign.transition.FirstJoin;
import io.pawl.secrets.plugin.campaign.transition.KekReplacement;
import io.pawl.secrets.plugin.campaign.transition.KeyRotation;
import io.pawl.secrets.plugin.campaign.transition.Rekey;
import io.pawl.secrets.plugin.campaign.transition.Restore;
import io.pawl.secrets.plugin.campaign.transition.SnapshotTransfer;
import io.pawl.secrets.plugin.campaign.transition.SteadyState;
import io.pawl.secrets.plugin.campaign.transition.Transition;
import io.pawl.secrets.plugin.campaign.transition.Upgrade;
import java.util.List;

/** What the cluster is doing when the faults strike. */
enum TransitionKind {
  STEADY_STATE,
  FIRST_JOIN,
  ELECTION,
  SNAPSHOT_TRANSFER,
  ROTATION,
  RETIREMENT,
  REKEY,
  KEK_REPLACEMENT,
  UPGRADE,
  BACKUP,
  RESTORE;

  boolean needsPeers() {
    return this == FIRST_JOIN || this == ELECTION || this == SNAPSHOT_TRANSFER;
  }

  /** Whether a cluster goes through this only once, at the start of its life. */
  boolean happensOnce() {
    return this == FIRST_JOIN || this == UPGRADE;
  }

  /**
   * Creates the transition.
   *
   * @param members all of them, starting with the leader
   */
  Transition create(Application application, Testbed cluster, List<Machine> members) {
    return switch (this) {
      case STEADY_STATE -> new SteadyState();
      case FIRST_JOIN -> new FirstJoin(cluster, members.get(0), members.get(1));
      case ELECTION -> new Election(cluster, members.get(0));
      case SNAPSHOT_TRANSFER -> new SnapshotTransfer(cluster, members.get(1));
      case ROTATION -> new KeyRotation(cluster.operator());
      case RETIREMENT -> application.retirement(cluster);
      case REKEY -> new Rekey(cluster, application::rekey);
      case KEK_REPLACEMENT -> new KekReplacement(cluster);
      case UPGRADE -> new Upgrade(cluster);
      case BACKUP -> new Backup(cluster, members.get(0));
      case RESTORE -> new Restore(cluster, members);
    };
  }
}
