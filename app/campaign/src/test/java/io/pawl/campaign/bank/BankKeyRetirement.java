// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.bank.BankRoutes.OldKeys;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Transition;
import io.pawl.campaign.transition.Trigger;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/// The bank rotates both keys and retires the old ones. No operator compacts the logs, because
/// `Keys.retire` must do that.
public final class BankKeyRetirement implements Transition {
  private static final Pattern SNAPSHOT = Pattern.compile("/sm/snapshot\\.\\d+_\\d+$");

  private final Testbed cluster;
  private final List<Long> retired = new CopyOnWriteArrayList<>();

  public BankKeyRetirement(Testbed cluster) {
    this.cluster = cluster;
  }

  @Override
  public void perform(Trigger trigger) {
    Operator operator = cluster.operator();
    trigger.fireWithin(Duration.ofSeconds(2));
    operator.rotate(Purpose.RAFT);
    operator.rotate(Purpose.STORAGE);
    retired.addAll(operator.run("GET", "/keys/old", "").as(OldKeys.class).ids());
    retired.forEach(id -> operator.run("POST", "/keys/retire", id.toString()));
  }

  /// The keys are gone. The workloads then read all of their rows without them.
  @Override
  public void conclude() {
    assertThat(retired).hasSizeGreaterThanOrEqualTo(2);
    for (Machine member : cluster.members()) {
      assertThat(member.http().sendUntilServed("GET", "/keys/old", "").as(OldKeys.class).ids())
          .as("Retired keys in the key ring of %s", member)
          .doesNotContainAnyElementsOf(retired);
      member.awaitSettled();
      Deadline.await(
          () -> "the snapshots of %s are readable".formatted(member),
          () ->
              DataFiles.list(member.data()).stream()
                  .filter(file -> SNAPSHOT.matcher(file.toString()).find())
                  .allMatch(this::checkIfReadable));
    }
  }

  /// Returns false for a snapshot that has just been replaced, or that awaits its repair.
  private boolean checkIfReadable(Path snapshot) {
    Map<Bytes, Bytes> rows = new HashMap<>();
    try (Kek kek = new KekLocation.InFile(cluster.kek()).open()) {
      SnapshotFile.verify(snapshot, kek::unwrap).forEachRow(rows::put);
    } catch (Fault unreadable) {
      return false;
    }
    KeyRing ring = KeyRingCodec.decode(requireNonNull(rows.get(KeyRingCodec.KEY))).orElseThrow();
    assertThat(ring.keys())
        .map(key -> key.id().value())
        .as("Retired keys in the snapshot %s", snapshot)
        .doesNotContainAnyElementsOf(retired);
    return true;
  }
}
