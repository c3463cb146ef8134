// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.TIME;
import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static io.pawl.domain.arbitrary.KeyFixtures.registration;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static io.pawl.secrets.features.state.TransitFixtures.MOUNT_ID;
import static io.pawl.secrets.features.state.TransitFixtures.SIZE;
import static io.pawl.secrets.features.state.TransitFixtures.createKey;
import static io.pawl.secrets.features.state.TransitFixtures.material;
import static io.pawl.secrets.features.state.TransitFixtures.rotateKey;
import static io.pawl.secrets.features.state.TransitFixtures.setMinimums;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Register;
import io.pawl.secrets.api.error.TransitError;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the model does not reach: a full mount, a second restore, and several pages of keys. */
class TransitTableTest {
  private static final Catalog CATALOG = Server.catalogOf(List.of(TRANSIT));
  private static final Mount MOUNT =
      new Mount("transit/", MOUNT_ID, TransitSlice.TYPE, Mount.Settings.UNSET);
  private static final int MANY_KEYS = StatePage.MAX_ITEMS + 1;

  /** The size of a version of a key with a one-letter name. */
  private static final long VERSION_BYTES = 152;

  private final TestState state = TestState.bootstrapped(CATALOG);

  TransitTableTest() {
    execute(new MountChange.Add(MOUNT));
    execute(createKey(100));
  }

  private void execute(Command command) {
    RequestId id = new RequestId(state.view().revision(), 0, 0);
    state.apply(List.of(new Proposal(id, command))).get(0).orThrow();
  }

  private void assertRefused(Command command, Sentinel sentinel) {
    assertThatThrownBy(() -> execute(command)).hasMessageStartingWith(sentinel.name());
  }

  private static Command register(long id) {
    return new Register(registration(new DekId(id), 1));
  }

  /** Returns the new storage key. */
  private DekId restore(long storageKey) {
    DekId id = new DekId(storageKey);
    KeyChange.Bootstrap keys =
        new KeyChange.Bootstrap(
            TIME,
            key(id),
            key(new DekId(storageKey + 1)),
            List.of(),
            ClusterVersion.INITIAL,
            Optional.empty());
    state.restore(keys, new ClusterId(1, storageKey));
    return id;
  }

  @Test
  void a_mount_fills_up_to_its_limit_and_trimming_makes_room() {
    state.putCounter(SIZE, TransitTable.MAX_BYTES_PER_MOUNT - VERSION_BYTES);
    execute(rotateKey(material(101, STORAGE)));

    assertRefused(rotateKey(material(102, STORAGE)), TransitError.TRANSIT_KEYS_FULL);
    assertRefused(createKey(new TransitName(MOUNT_ID, "b"), 102), TransitError.TRANSIT_KEYS_FULL);
    execute(createKey(new TransitName(MOUNT_ID + 1, "b"), 102));

    execute(setMinimums(2, 2, 2));
    execute(rotateKey(material(103, STORAGE)));
  }

  @Test
  void a_restored_key_gets_one_new_version_even_in_a_full_mount() {
    state.putCounter(SIZE, TransitTable.MAX_BYTES_PER_MOUNT);
    DekId storageKey = restore(20);

    execute(rotateKey(material(101, storageKey)));

    assertRefused(rotateKey(material(102, storageKey)), TransitError.TRANSIT_KEYS_FULL);
  }

  @Test
  void every_restore_makes_the_existing_versions_decrypt_only() {
    execute(rotateKey(material(101, restore(20))));
    assertRefused(register(100), CoreError.KEY_UNKNOWN);
    execute(register(101));

    execute(rotateKey(material(102, restore(30))));

    assertRefused(register(100), CoreError.KEY_UNKNOWN);
    assertRefused(register(101), CoreError.KEY_UNKNOWN);
    execute(register(102));
  }

  private void createManyKeys() {
    for (int i = 1; i < MANY_KEYS; i++) {
      execute(createKey(new TransitName(MOUNT_ID, "k" + i), 100 + i));
    }
  }

  @Test
  void a_listing_has_each_item_once() {
    createManyKeys();

    assertThat(TransitTable.allVersions(state.view())).hasSize(MANY_KEYS).doesNotHaveDuplicates();
    assertThat(TransitTable.allKeys(state.view())).hasSize(MANY_KEYS).doesNotHaveDuplicates();
    assertThat(TransitTable.names(state.view(), MOUNT_ID))
        .hasSize(MANY_KEYS)
        .doesNotHaveDuplicates();
  }

  @Test
  void sweeps_leave_no_row_of_a_removed_mount() {
    createManyKeys();
    execute(register(100));
    execute(new MountChange.Remove(MOUNT.path()));

    Stream.generate(() -> MountChange.Sweep.next(state.view()))
        .limit(30)
        .flatMap(Optional::stream)
        .forEach(this::execute);

    assertThat(List.of("!transit", "!writers", "!encryption|writers", "!mount-removed"))
        .allSatisfy(table -> assertThat(state.rows(table)).isEmpty());
  }
}
