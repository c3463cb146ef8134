// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import io.pawl.campaign.Application;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Backup;
import io.pawl.campaign.transition.Transition;
import io.pawl.campaign.transition.Trigger;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.client.ClusterAdmin.RestoreOption;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A backup replaces the state. The usual workloads pause, so that the backup has all their writes,
 * and two that know about restores take their place.
 */
public final class Restore implements Transition {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Application application;
  private final Testbed cluster;
  private final Machine coordinator;
  private final OneSwitch readers = new OneSwitch();
  private final UndoableWrites writers;
  private Path backup = Path.of("");
  private String lastFailure = "";

  /**
   * @param members starting with the leader. A follower runs the restore, if there is one
   */
  public Restore(Application application, Testbed cluster, List<Machine> members) {
    this.application = application;
    this.cluster = cluster;
    this.coordinator = members.get(members.size() > 1 ? 1 : 0);
    this.writers = new UndoableWrites(cluster.kek());
  }

  @Override
  public void prepare() {
    cluster.operator().run("PUT", OneSwitch.MARKER, OneSwitch.RESTORED);
    backup = new Backup(application, cluster, coordinator).download();
    cluster.operator().run("PUT", OneSwitch.MARKER, "discarded");
  }

  @Override
  public List<Workload> load(List<Workload> usual) {
    return List.of(readers, writers);
  }

  /**
   * The operator starts over only while the old state is served. Otherwise, it must finish by
   * itself.
   */
  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofSeconds(3));
    Operator.retry(
        () -> "the backup is restored: " + lastFailure, () -> isRestored() || tryRestore());
  }

  private boolean isRestored() {
    return coordinator
        .http()
        .sendUntilServed("GET", OneSwitch.MARKER, "")
        .body()
        .equals(OneSwitch.RESTORED);
  }

  private boolean tryRestore() {
    Path undo = cluster.newFile();
    try (PawlClient pawl = TestHttpClient.pawlClientFor(coordinator.http().withTimeout(TIMEOUT))) {
      pawl.cluster()
          .restore(backup, undo, Set.of(RestoreOption.KEEP_TOKENS), (step, bytes, total) -> {});
      return true;
    } catch (Fault | IOException interrupted) {
      lastFailure = interrupted.toString();
      return false;
    } finally {
      writers.addUndoFile(undo);
    }
  }

  @Override
  public void conclude() {
    readers.verify(cluster.clients());
    writers.verify(cluster.clients());
    cluster.members().forEach(Machine::awaitReady);
  }
}
