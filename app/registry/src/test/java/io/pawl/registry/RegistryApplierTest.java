// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static io.pawl.registry.Fixtures.CLUSTER;
import static io.pawl.registry.Fixtures.KEY;
import static io.pawl.registry.Fixtures.entry;
import static io.pawl.registry.Fixtures.registration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.mvstore.MvEngine;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The entries and snapshots that [HistoryProperties] does not generate.
final class RegistryApplierTest {

  private final Path snapshot;
  private final WriterRegistryStore store;
  private final WriterRegistryStore otherStore;
  private final RegistryApplier applier;

  RegistryApplierTest(@TempDir Path home) throws IOException {
    snapshot = home.resolve("snapshot");
    store = new MvEngine().open(Files.createDirectory(home.resolve("store")));
    otherStore = new MvEngine().open(Files.createDirectory(home.resolve("other")));
    applier = new RegistryApplier(CLUSTER, store);
  }

  @AfterEach
  void closeStores() {
    store.close();
    otherStore.close();
  }

  @Test
  void of_two_clones_in_one_entry_only_the_first_gets_the_epoch() {
    Register original = new Register(registration("alpha", 1, 1));
    Register clone = new Register(registration("alpha", 1, 2));

    List<Result> results = applier.apply(entry(1, original, clone));

    assertThat(results.getFirst()).isInstanceOf(Result.Done.class);
    assertThatThrownBy(results.getLast()::orThrow).hasMessageContaining("WRITER_CLONED");
  }

  @Test
  void another_key_and_another_command_are_refused_and_store_nothing() {
    Registration alpha = registration("alpha", 1, 1);
    Registration underAnotherKey =
        new Registration(new DekId(2), alpha.node(), alpha.epoch(), alpha.incarnation());

    List<Result> results =
        applier.apply(entry(1, new Register(underAnotherKey), new KeyChange.ScheduleRotation(0)));

    assertThatThrownBy(results.getFirst()::orThrow).hasMessageContaining("KEY_UNKNOWN");
    assertThatThrownBy(results.getLast()::orThrow).hasMessageContaining("INPUT_MALFORMED");
    assertThat(keysOf(store)).containsExactly(RegistryApplier.APPLIED);
  }

  @Test
  void a_snapshot_holds_a_full_registry_within_the_limits_of_the_store() {
    Command[] everySlot =
        IntStream.rangeClosed(0, NodeSlot.MAX)
            .mapToObj(slot -> new NodeId(1L << 32 | slot))
            .map(node ->
                new Registration(ClusterKey.ID, node, new LocalEpoch(1), new Incarnation(0, 1)))
            .map(Register::new)
            .toArray(Command[]::new);
    applier.apply(entry(1, everySlot));

    new RegistrySnapshots(CLUSTER, store, KEY).writeSnapshot(snapshot);
    new RegistrySnapshots(CLUSTER, otherStore, KEY).readSnapshot(snapshot);

    List<Bytes> keys = keysOf(otherStore);
    assertThat(keys.size())
        .isEqualTo(everySlot.length + 1)
        .isLessThanOrEqualTo(WriterRegistryStore.MAX_COMMIT_CHANGES);
    assertThat(keys.getLast().length()).isLessThanOrEqualTo(WriterRegistryStore.MAX_KEY_BYTES);
  }

  @Test
  void a_snapshot_with_any_changed_byte_is_refused() throws IOException {
    applier.apply(entry(1, new Register(registration("alpha", 1, 1))));
    new RegistrySnapshots(CLUSTER, store, KEY).writeSnapshot(snapshot);
    byte[] authentic = Files.readAllBytes(snapshot);

    for (int i = 0; i < authentic.length; i++) {
      byte[] changed = authentic.clone();
      changed[i] ^= 1;
      Files.write(snapshot, changed);

      assertThatThrownBy(
              () -> new RegistrySnapshots(CLUSTER, otherStore, KEY).readSnapshot(snapshot))
          .hasMessageContaining("SNAPSHOT_MALFORMED");
    }
    assertThat(keysOf(otherStore)).isEmpty();
  }

  private static List<Bytes> keysOf(WriterRegistryStore store) {
    List<Bytes> keys = new ArrayList<>();
    store.scan(Bytes.EMPTY, (key, _) -> keys.add(key));
    return keys;
  }
}
