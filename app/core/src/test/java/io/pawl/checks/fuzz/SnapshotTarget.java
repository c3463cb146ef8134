// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.snapshot.KeyUnwrapper;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Snapshots and backups, which share a format. One that is accepted must have the original rows.
 */
final class SnapshotTarget implements FuzzTarget {
  /** Unwraps anything, so that only the file's own authentication protects its header. */
  private static final KeyUnwrapper KEYS =
      (binding, wrapped) -> Optional.of(SecretBytes.filledBy(new Random(1)::nextBytes));

  /** The first state of the golden histories that has a row of an application. */
  private final Map<Bytes, Bytes> original =
      GoldenHistory.allSteps().stream()
          .map(GoldenHistory.Step::after)
          .filter(rows -> rows.keySet().stream().anyMatch(ApplicationRows::includes))
          .findFirst()
          .orElseThrow();

  private final Path file;

  SnapshotTarget(Path scratch) {
    file = scratch.resolve("snapshot");
  }

  @Override
  public List<Bytes> seeds() throws IOException {
    LocalStore store = TestStates.newStore();
    store.commit(Maps.transformValues(original, Optional::of));
    var unused = new StoreApplier(TestStates.CLUSTER, store, KEYS).writeSnapshot(file);
    return List.of(Bytes.wrap(Files.readAllBytes(file)));
  }

  @Override
  public void test(Bytes input) throws IOException {
    Files.write(file, input.toArray());
    Errors.unlessRejected(() -> SnapshotFile.verify(file, KEYS)).ifPresent(this::assertOriginal);
  }

  private void assertOriginal(SnapshotFile snapshot) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    snapshot.forEachRow(rows::put);
    assertThat(rows).isEqualTo(original);
    assertThat(snapshot.cluster()).isEqualTo(TestStates.CLUSTER);
  }
}
