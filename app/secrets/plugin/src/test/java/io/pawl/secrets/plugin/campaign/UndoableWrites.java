// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.pawl.campaign.check.Workload;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.features.kv.state.KvSlice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Every write that is acknowledged around a restore is in an undo file or in the cluster. */
public final class UndoableWrites implements Workload {
  private final Path kek;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> saved = ConcurrentHashMap.newKeySet();

  public UndoableWrites(Path kek) {
    this.kek = kek;
  }

  @Override
  public void step(MemberClient member) {
    String name = "undoable/" + UUID.randomUUID();
    if (member.attempt("PUT", "/v1/values/" + name, SECRET).isSuccess()) {
      acknowledged.add(name);
    }
  }

  /** Reads the names in an undo file, unless the restore has failed before writing it. */
  public void addUndoFile(Path file) {
    if (Files.exists(file)) {
      try (Kek opened = new KekLocation.InFile(kek).open()) {
        SnapshotFile.verify(file, opened::unwrap)
            .forEachRow(
                (key, row) ->
                    new KvSlice().versionsIn(key, row, 0).forEach(it -> saved.add(it.name())));
      }
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    Set<String> stored = AcknowledgedWrites.versions(members.get(0), "undoable/").keySet();
    assertThat(Sets.difference(acknowledged, Sets.union(saved, stored)))
        .as("Acknowledged writes that a restore has lost")
        .isEmpty();
  }

  @Override
  public long operations() {
    return acknowledged.size();
  }
}
