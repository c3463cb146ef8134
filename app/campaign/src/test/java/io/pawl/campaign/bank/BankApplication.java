// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import java.util.List;

/// Sets up the [Bank] on a cluster.
public final class BankApplication {
  private BankApplication() {}

  /// Installs the bank on every machine, and starts the first member with a database. The others
  /// start later, so that faults can strike the first join.
  ///
  /// @return what the clients do
  public static List<Workload> start(Testbed cluster) {
    Machine first = cluster.nextMember();
    String database =
        Node.builder()
            .name(first.name())
            .data(first.data())
            .kek(KekSource.file(cluster.kek()))
            .store(first.engine())
            .create();
    cluster.install(machine -> BankProcess.program(cluster, machine, database));
    cluster.grow().awaitReady();
    return List.of(new Transfers(), new UniqueIndex());
  }
}
