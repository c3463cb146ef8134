// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.transition;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.offline.BackupCheck;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// An operator downloads backups, while the members write theirs on a schedule. Every file that
/// appears is complete.
public record Backup(Testbed cluster, Machine source) implements Transition {
  /// Earlier backups may need a KEK that has been replaced.
  @Override
  public void prepare() {
    for (Machine member : cluster.members()) {
      List<Path> earlier = published(member);
      Deadline.await(
          () -> "these backups are pruned: " + earlier,
          () -> Collections.disjoint(earlier, published(member)));
    }
  }

  @Override
  public void perform(Trigger trigger) {
    trigger.fireWithin(Duration.ofSeconds(1));
    do {
      download();
    } while (!trigger.hasStruck());
  }

  /// Every member resumes its schedule, and has published nothing incomplete.
  @Override
  public void conclude() {
    for (Machine member : cluster.members()) {
      List<Path> before = published(member);
      before.forEach(this::verifyUnlessPruned);
      Deadline.await(
          () -> "%s writes a backup after %s".formatted(member, before),
          () -> !before.containsAll(published(member)));
    }
  }

  private static List<Path> published(Machine member) {
    return DataFiles.list(member.backups()).stream()
        .filter(file -> file.toString().endsWith(".backup"))
        .toList();
  }

  private void verifyUnlessPruned(Path file) {
    try {
      verify(file);
    } catch (Fault e) {
      assertThat(file).as(e.getMessage()).doesNotExist();
    }
  }

  private void verify(Path file) {
    try (Kek kek = new KekLocation.InFile(cluster.kek()).open()) {
      assertThat(BackupCheck.of(file, kek, (step, bytes) -> {}).revision()).isPositive();
    }
  }

  /// Retries until it has a backup.
  public Path download() {
    AtomicReference<Path> latest = new AtomicReference<>();
    Operator.retry(
        () -> "a backup of %s succeeds".formatted(source),
        () -> tryBackUp(latest.updateAndGet(failed -> cluster.newFile())));
    Path file = requireNonNull(latest.get());
    verify(file);
    return file;
  }

  /// Asks the source for a backup in a new file. Returns false if a fault has interrupted that.
  private boolean tryBackUp(Path file) {
    return source.http().attempt("POST", "/backup", file.toString()).isSuccess();
  }
}
