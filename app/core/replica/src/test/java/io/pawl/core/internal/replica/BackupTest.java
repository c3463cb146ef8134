// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.BackupReader;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.keyring.KeyChange;
import io.pawl.domain.keyring.KeyTable;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Restorer;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.TableSpec;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.ports.testkit.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup of one cluster becomes the initial state of another. */
final class BackupTest {
  private static final ClusterId RESTORED = new ClusterId(3, 4);
  private static final Bytes DATA = Bytes.utf8("data");
  private static final Bytes CREDENTIAL = Bytes.utf8("credential");
  private static final Bytes STAGED = Bytes.utf8("staged");
  private static final Catalog CATALOG = CommitSlice.CATALOG.with(new Tables());

  @TempDir Path directory;

  private final InMemoryStore source = new InMemoryStore();
  private final StoreApplier original = TestStates.bootstrap(CATALOG, source, TestStates.KEK);
  private final InMemoryStore target = new InMemoryStore();

  private static final class Tables implements Slice, Restorer {
    @Override
    public void declare(Schema schema) {
      schema.tables(List.of(TableSpec.index(DATA), TableSpec.index(STAGED)));
      schema.tables(TableSpec.Content.CREDENTIALS, List.of(TableSpec.index(CREDENTIAL)));
    }

    @Override
    public boolean belongsInBackup(Bytes key, Bytes row) {
      return !key.equals(STAGED);
    }
  }

  @BeforeEach
  void writeBackup() {
    source.commit(Maps.toMap(List.of(DATA, CREDENTIAL, STAGED), key -> Optional.of(Bytes.EMPTY)));
    original.writeBackup(directory.resolve("backup"), 0);
  }

  @Test
  void a_backup_has_only_the_rows_that_a_restore_uses() {
    List<Bytes> keys = new ArrayList<>();

    SnapshotFile.verify(directory.resolve("backup"), TestStates.KEK::unwrap)
        .forEachRow((key, row) -> keys.add(key));

    assertThat(keys)
        .contains(DATA, CREDENTIAL)
        .doesNotContain(STAGED)
        .noneMatch(key -> key.startsWith(Bytes.utf8("!result|")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_restore_keeps_the_data_and_the_credentials_only_on_request(boolean keepCredentials) {
    State state = restore(keepCredentials, new KeyChange.ScheduleRotation(1L << 30));

    assertThat(state.get(DATA)).isPresent();
    assertThat(state.get(CREDENTIAL).isPresent()).isEqualTo(keepCredentials);
    assertThat(KeyTable.rotationPeriod(state)).isEqualTo(1L << 30);
    assertThat(state.clusterVersion()).isEqualTo(ClusterVersion.MINIMUM);
  }

  /** The backup may lack their latest epochs, so encrypting under them could repeat a nonce. */
  @Test
  void the_keys_of_a_backup_only_decrypt() {
    KeyRing before = KeyTable.ring(original.readableState()).orElseThrow();
    List<DekId> old = List.of(before.activeStorage(), before.activeRaft());

    KeyRing ring = KeyTable.ring(restore(true)).orElseThrow();

    assertThat(old).doesNotContain(ring.activeStorage(), ring.activeRaft());
    UnwrappedKeys keys = newKeys();
    keys.load(ring);
    assertThat(keys.keystore().ids()).containsAll(old);
  }

  @Test
  void a_refused_amendment_fails_the_restore() {
    assertThatThrownBy(() -> restore(true, new KeyChange.Retire(new DekId(99))))
        .hasMessageStartingWith("KEY_UNKNOWN");
  }

  @Test
  void a_running_cluster_re_encrypts_the_envelopes_of_a_backup_under_its_own_key()
      throws IOException {
    ScriptedReplica old = ScriptedReplica.bootstrapped(CATALOG);
    ScriptedReplica live = ScriptedReplica.bootstrapped(CATALOG);
    Bytes envelope = old.replica.cipher().encrypt(CREDENTIAL, DATA, Threads.DIRECT).join();
    old.replica.applier().writeBackup(directory.resolve("backup"), 0);
    Bytes backup = Bytes.wrap(Files.readAllBytes(directory.resolve("backup")));
    Sealer sealer = live.replica.cipher().sealer(Threads.DIRECT).join();

    try (BackupReader reader = new BackupReader(backup, live.replica.keys())) {
      reader.read(backup, /* isLast= */ true, (key, row) -> {});
      Bytes resealed = reader.reseal(new BoundEnvelope("a note", envelope, DATA), sealer);

      assertThat(
              live.replica
                  .cipher()
                  .decrypt(new BoundEnvelope("a note", resealed, DATA), Threads.DIRECT))
          .isCompletedWithValue(CREDENTIAL);
      assertThatThrownBy(() -> reader.reseal(new BoundEnvelope("a note", envelope, STAGED), sealer))
          .hasMessageContaining("A version of a note in the backup is damaged");
    }
  }

  /** With a key service, unwrapping a full ring can take so long that the restore is abandoned. */
  @Test
  void a_running_cluster_unwraps_only_the_keys_that_it_needs() throws IOException {
    List<DekId> unwrapped = new ArrayList<>();
    Kek kek =
        new InMemoryKek(1) {
          @Override
          public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
            unwrapped.add(((KeyBinding) binding).id());
            return super.unwrap(binding, wrapped);
          }
        };
    Bytes backup = Bytes.wrap(Files.readAllBytes(directory.resolve("backup")));

    try (BackupReader reader =
        new BackupReader(backup, new UnwrappedKeys(kek, new Keystore(RESTORED)))) {
      reader.read(backup, /* isLast= */ true, (key, row) -> {});
    }

    assertThat(unwrapped)
        .containsExactly(KeyTable.ring(original.readableState()).orElseThrow().activeRaft());
  }

  private State restore(boolean keepCredentials, Command... amendments) {
    StoreApplier applier = new StoreApplier(CATALOG, RESTORED, target, TestStates.KEK::unwrap);
    KeyGenerator generator =
        new KeyGenerator(new NodeName("n1"), newKeys(), TestStates.ENTROPY, () -> 0);
    applier.restore(
        directory.resolve("backup"),
        keepCredentials,
        restored -> List.of(amendments),
        () -> generator.bootstrap(applier.readableState()));
    return applier.readableState();
  }

  private static UnwrappedKeys newKeys() {
    return new UnwrappedKeys(TestStates.KEK, new Keystore(RESTORED));
  }
}
