// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupReaderTest {
  private static final Catalog CATALOG = CommitSlice.CATALOG;
  private static final Bytes PLAINTEXT = Bytes.utf8("plaintext");
  private static final Bytes CONTEXT = Bytes.utf8("context");

  @TempDir Path directory;

  @Test
  void a_running_cluster_re_encrypts_the_envelopes_of_a_backup_under_its_own_key()
      throws IOException {
    ScriptedReplica old = ScriptedReplica.bootstrapped(CATALOG);
    ScriptedReplica live = ScriptedReplica.bootstrapped(CATALOG);
    Bytes envelope = old.replica.keys().cipher().encrypt(PLAINTEXT, CONTEXT, Threads.DIRECT).join();
    old.replica.storage().applier().writeBackup(directory.resolve("backup"), 0);
    Bytes backup = Bytes.wrap(Files.readAllBytes(directory.resolve("backup")));
    Sealer sealer = live.replica.keys().cipher().sealer(Threads.DIRECT).join();

    try (BackupReader reader = new BackupReader(backup, live.replica.keys().unwrapped())) {
      reader.read(backup, /* isLast= */ true, (key, row) -> {});
      Bytes resealed = reader.reseal(new BoundEnvelope("a note", envelope, CONTEXT), sealer);

      assertThat(
              live.replica
                  .keys()
                  .cipher()
                  .decrypt(new BoundEnvelope("a note", resealed, CONTEXT), Threads.DIRECT))
          .isCompletedWithValue(PLAINTEXT);
      assertThatThrownBy(
              () -> reader.reseal(new BoundEnvelope("a note", envelope, Bytes.EMPTY), sealer))
          .hasMessageContaining("A version of a note in the backup is damaged");
    }
  }

  /** With a key service, unwrapping a full ring can take so long that the restore is abandoned. */
  @Test
  void a_running_cluster_unwraps_only_the_keys_that_it_needs() throws IOException {
    StoreApplier original = TestStates.bootstrap(TestStates.newStore());
    original.writeBackup(directory.resolve("backup"), 0);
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
        new BackupReader(backup, new UnwrappedKeys(kek, new Keystore(new ClusterId(3, 4))))) {
      reader.read(backup, /* isLast= */ true, (key, row) -> {});
    }

    assertThat(unwrapped)
        .containsExactly(KeyTable.ring(original.readableState()).orElseThrow().activeRaft());
  }
}
