// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/// Snapshots and backups, which share a format. One that is accepted must have the original rows.
///
/// The seeds include both headers of a backup of Pawl 5.1. Nothing authentic follows them, so such
/// an input must be rejected.
final class SnapshotTarget implements FuzzTarget {
  private static final Kek KEK = new GullibleKek();

  /// Starts like a stream of Tink, whose first byte is the length of its own header.
  private static final Bytes CIPHERTEXT = Bytes.ofHex("28".repeat(80));

  /// The first state of the golden histories that has a row of an application.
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
    LocalStore store = TestStates.newInstalledStore(TestStates.TINY);
    store.commit(Maps.transformValues(original, Optional::of));
    new StoreApplier(TestStates.CLUSTER, store, KEK::unwrap).writeSnapshot(file);
    return List.of(
        Bytes.wrap(Files.readAllBytes(file)),
        release5Header(2).bytes(CIPHERTEXT).toBytes(),
        release5Header(3).u32(1).bytes(CIPHERTEXT).toBytes());
  }

  private static ByteWriter release5Header(int version) {
    ByteWriter out = new ByteWriter().bytes(SnapshotFile.MAGIC).u8(version);
    WrappedKey raft = TestStates.newKey(TestStates.KEK, 2, Purpose.RAFT);
    return TestStates.CLUSTER.writeTo(out).u32(raft.id().value()).blob(raft.wrapped().bytes());
  }

  @Override
  public void test(Bytes input) throws IOException {
    Files.write(file, input.toArray());
    Errors.unlessRejected(() -> Backup.authenticate(file, KEK)).ifPresent(this::assertOriginal);
  }

  private void assertOriginal(Backup snapshot) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    snapshot.forEachRow(rows::put);
    assertThat(rows).isEqualTo(original);
    assertThat(snapshot.cluster()).isEqualTo(TestStates.CLUSTER);
  }

  /// Unwraps anything, so that only the file's own authentication protects its header.
  private static final class GullibleKek implements Kek {
    @Override
    public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
      return Optional.of(SecretBytes.filledBy(new Random(1)::nextBytes));
    }

    @Override
    public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String kind() {
      return "gullible";
    }

    @Override
    public String id() {
      return "00000001";
    }

    @Override
    public void close() {}
  }
}
