// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import io.pawl.campaign.transition.Backup;
import io.pawl.campaign.transition.Election;
import io.pawl.campaign.transition.FirstJoin;
import io.pawl.campaign.transition.KekReplacement;
import io.pawl.campaign.transition.SnapshotTransfer;
import io.pawl.campaign.transition.SteadyState;
import io.pawl.campaign.transition.Transition;
import java.util.Optional;

/** What the cluster is doing when the faults strike. */
public enum TransitionKind {
  STEADY_STATE,
  FIRST_JOIN,
  ELECTION,
  SNAPSHOT_TRANSFER,
  ROTATION,
  RETIREMENT,
  REKEY,
  KEK_REPLACEMENT,
  BACKUP,
  RESTORE;

  boolean needsPeers() {
    return this == FIRST_JOIN || this == ELECTION || this == SNAPSHOT_TRANSFER;
  }

  /** Whether a cluster goes through this only once, at the start of its life. */
  boolean happensOnce() {
    return this == FIRST_JOIN;
  }

  /** Returns how an application goes through this transition, unless it has no such transition. */
  Optional<Transition.Factory> factoryOf(Application application) {
    Transition.Factory factory =
        switch (this) {
          case STEADY_STATE -> (cluster, members) -> new SteadyState();
          case FIRST_JOIN ->
              (cluster, members) -> new FirstJoin(cluster, members.get(0), members.get(1));
          case ELECTION -> (cluster, members) -> new Election(cluster, members.get(0));
          case SNAPSHOT_TRANSFER ->
              (cluster, members) -> new SnapshotTransfer(cluster, members.get(1));
          case KEK_REPLACEMENT -> (cluster, members) -> new KekReplacement(cluster);
          case BACKUP -> (cluster, members) -> new Backup(application, cluster, members.get(0));
          case ROTATION, RETIREMENT, REKEY, RESTORE -> application.transitions().get(this);
        };
    return Optional.ofNullable(factory);
  }
}
