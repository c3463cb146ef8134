// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static io.pawl.secrets.plugin.harness.TestHttpClient.pawlClientFor;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.Application;
import io.pawl.campaign.TransitionKind;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Rekey;
import io.pawl.campaign.transition.Transition;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Plugs the secret store into the campaign. */
public final class SecretStoreApplication implements Application {
  private static final Duration BACKUP_TIMEOUT = Duration.ofSeconds(20);

  @Override
  public String name() {
    return "secret-store";
  }

  @Override
  public List<Workload> start(Testbed cluster) throws IOException {
    SecretStoreProcess.installOn(cluster);
    MemberClient first = cluster.grow().http().withTimeout(Deadline.TIMEOUT);
    Deadline.await(
        () -> "the first node is up", () -> first.attempt("GET", "/healthz", "").isSuccess());
    assertThat(first.attempt("POST", "/v1/cluster?from=new", "").status()).isEqualTo(200);
    return List.of(
        new Linearizability(cluster.operator()),
        new AcknowledgedWrites(),
        new LiveTokens(),
        new UniqueNonces(cluster.operator()));
  }

  @Override
  public Map<TransitionKind, Transition.Factory> transitions() {
    return Map.of(
        TransitionKind.ROTATION, (cluster, members) -> new KeyRotation(cluster.operator()),
        TransitionKind.RETIREMENT, (cluster, members) -> new KeyRetirement(cluster.operator()),
        TransitionKind.REKEY, (cluster, members) -> new Rekey(cluster, this::rekey),
        TransitionKind.RESTORE, (cluster, members) -> new Restore(this, cluster, members));
  }

  private void rekey(Operator operator) {
    KeyApi.RekeyProgress progress =
        operator.run("POST", "/v1/keys/rekey", "").as(KeyApi.RekeyProgress.class);
    String step = "/v1/keys/rekey?since=" + progress.since();
    Operator.retry(
        () -> "the rekey is done",
        () -> operator.run("POST", step, "").as(KeyApi.RekeyProgress.class).isDone());
  }

  @Override
  public boolean tryBackUp(Machine source, Path file) {
    try (PawlClient pawl = pawlClientFor(source.http().withTimeout(BACKUP_TIMEOUT))) {
      return pawl.cluster().backup(file).length() > 0;
    } catch (Fault | IOException interrupted) {
      assertThat(file).doesNotExist();
      return false;
    }
  }
}
