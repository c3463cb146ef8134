// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import io.pawl.campaign.Application;
import io.pawl.campaign.TransitionKind;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Rekey;
import io.pawl.campaign.transition.Transition;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Plugs the {@link Bank} into the campaign. */
public final class BankApplication implements Application {
  @Override
  public String name() {
    return "bank";
  }

  @Override
  public List<Workload> start(Testbed cluster) {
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

  @Override
  public Map<TransitionKind, Transition.Factory> transitions() {
    return Map.of(
        TransitionKind.RETIREMENT, (cluster, members) -> new BankKeyRetirement(cluster),
        TransitionKind.REKEY, (cluster, members) -> new Rekey(cluster, BankApplication::rekey));
  }

  private static void rekey(Operator operator) {
    operator.run("POST", "/keys/rekey", "");
  }

  @Override
  public boolean tryBackUp(Machine source, Path file) {
    return source.http().attempt("POST", "/backup", file.toString()).isSuccess();
  }
}
