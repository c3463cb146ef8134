// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.secrets.plugin.campaign.bank.BankProcess;
import io.pawl.secrets.plugin.campaign.check.AcknowledgedWrites;
import io.pawl.secrets.plugin.campaign.check.Linearizability;
import io.pawl.secrets.plugin.campaign.check.LiveTokens;
import io.pawl.secrets.plugin.campaign.check.Transfers;
import io.pawl.secrets.plugin.campaign.check.UniqueIndex;
import io.pawl.secrets.plugin.campaign.check.UniqueNonces;
import io.pawl.secrets.plugin.campaign.check.Workload;
import io.pawl.secrets.plugin.campaign.cluster.Operator;
import io.pawl.secrets.plugin.campaign.cluster.Testbed;
import io.pawl.secrets.plugin.campaign.transition.Backup;
import io.pawl.secrets.plugin.campaign.transition.BankKeyRetirement;
import io.pawl.secrets.plugin.campaign.transition.KeyRetirement;
import io.pawl.secrets.plugin.campaign.transition.Transition;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What the members of a cluster run. */
enum Application {
  /** {@code pawl serve}. */
  SECRET_STORE {
    @Override
    boolean supports(TransitionKind transition) {
      return true;
    }

    /** Starts only one member, so that faults can strike the first join. */
    @Override
    List<Workload> start(Plan plan, Testbed cluster) throws IOException {
      if (plan.includes(TransitionKind.UPGRADE)) {
        cluster.restore(GoldenFiles.of(ClusterVersion.INITIAL.value()));
      } else {
        cluster.initialize();
      }
      return List.of(
          new Linearizability(cluster.operator()),
          new AcknowledgedWrites(),
          new LiveTokens(),
          new UniqueNonces(cluster.operator()));
    }

    @Override
    Transition retirement(Testbed cluster) {
      return new KeyRetirement(cluster.operator());
    }

    @Override
    void rekey(Operator operator) {
      KeyApi.RekeyProgress progress =
          operator.run("POST", "/v1/keys/rekey", "").as(KeyApi.RekeyProgress.class);
      String step = "/v1/keys/rekey?since=" + progress.since();
      Operator.retry(
          () -> "the rekey is done",
          () -> operator.run("POST", step, "").as(KeyApi.RekeyProgress.class).isDone());
    }

    @Override
    Path backUp(Testbed cluster) {
      return new Backup(cluster, cluster.leader()).download();
    }
  },

  /** An application on the core, which uses transactions. */
  BANK {
    @Override
    boolean supports(TransitionKind transition) {
      return switch (transition) {
        case STEADY_STATE, ELECTION, SNAPSHOT_TRANSFER, RETIREMENT, REKEY, KEK_REPLACEMENT -> true;
        case FIRST_JOIN, ROTATION, UPGRADE, BACKUP, RESTORE -> false;
      };
    }

    @Override
    List<Workload> start(Plan plan, Testbed cluster) {
      BankProcess.installOn(cluster.machines());
      cluster.growToFullSize();
      return List.of(new Transfers(), new UniqueIndex());
    }

    @Override
    Transition retirement(Testbed cluster) {
      return new BankKeyRetirement(cluster);
    }

    @Override
    void rekey(Operator operator) {
      operator.run("POST", "/keys/rekey", "");
    }

    @Override
    Path backUp(Testbed cluster) {
      Path file = cluster.newFile();
      cluster.operator().run("POST", "/backup", file.toString());
      return file;
    }
  };

  abstract boolean supports(TransitionKind transition);

  /** Starts a cluster, and returns what its clients do. */
  abstract List<Workload> start(Plan plan, Testbed cluster) throws IOException;

  abstract Transition retirement(Testbed cluster);

  /** Replaces every key, and returns once a call has reported success. */
  abstract void rekey(Operator operator);

  /** Returns a new backup of a healthy cluster. */
  abstract Path backUp(Testbed cluster);
}
