// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import static io.pawl.app.replica.AuthenticatedStore.MAC_KEY;
import static io.pawl.app.replica.TestStates.KEK;
import static io.pawl.app.replica.TestStates.authenticate;
import static io.pawl.app.replica.TestStates.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import io.pawl.ports.KekReplacement;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AuthenticatedEngineTest {
  private static final Kek NEXT = new InMemoryKek(2);
  private static final Kek BOTH = new KekReplacement(NEXT, KEK);

  private final InMemoryStore disk = new InMemoryStore();
  private final WriterRegistryStore store = authenticate(disk, KEK);

  @BeforeEach
  void bootstrap() {
    var unused = TestStates.bootstrap(store);
  }

  @Test
  void readers_see_neither_tags_nor_the_mac_key() {
    WriterRegistryStore empty = authenticate(new InMemoryStore(), KEK);
    assertThat(rows(empty)).isEmpty();

    empty.commit(Map.of(Bytes.utf8("a"), Optional.of(Bytes.EMPTY)));

    assertThat(rows(empty)).isEqualTo(Map.of(Bytes.utf8("a"), Bytes.EMPTY));
    assertThat(empty.get(Bytes.utf8("a"))).contains(Bytes.EMPTY);
  }

  @Test
  void a_row_from_another_members_store_is_rejected_while_the_store_is_open() {
    InMemoryStore other = new InMemoryStore();
    authenticate(other, KEK).commit(Map.of(State.APPLIED, store.get(State.APPLIED)));

    disk.commit(Map.of(State.APPLIED, other.get(State.APPLIED)));

    assertThatThrownBy(() -> store.get(State.APPLIED)).hasMessageStartingWith("STORE_CORRUPTED");
    assertThatThrownBy(() -> rows(store)).hasMessageStartingWith("STORE_CORRUPTED");
  }

  @Test
  void a_wrong_kek_is_not_mistaken_for_corruption() {
    assertThatThrownBy(() -> authenticate(disk, NEXT)).hasMessageStartingWith("KEK_MISMATCH");
  }

  @Test
  void a_new_kek_replaces_the_mac_key_once() {
    Map<Bytes, Bytes> before = rows(store);
    Optional<Bytes> oldRow = disk.get(State.APPLIED);

    assertThat(rows(authenticate(disk, BOTH))).isEqualTo(before);
    Map<Bytes, Bytes> rekeyed = rows(disk);

    assertThat(rows(authenticate(disk, BOTH))).isEqualTo(before);
    assertThat(rows(authenticate(disk, NEXT))).isEqualTo(before);
    assertThat(rows(disk)).isEqualTo(rekeyed);
    disk.commit(Map.of(State.APPLIED, oldRow));
    assertThatThrownBy(() -> authenticate(disk, NEXT)).hasMessageStartingWith("STORE_CORRUPTED");
  }

  @Test
  void a_new_kek_that_cannot_unwrap_what_it_wraps_changes_nothing() {
    Map<Bytes, Bytes> before = rows(disk);

    assertThatThrownBy(() -> authenticate(disk, new KekReplacement(new LossyKek(), KEK)))
        .hasMessageStartingWith("KEK_MISMATCH");
    assertThat(rows(disk)).isEqualTo(before);
  }

  /** The member then rebuilds the store, so an operator can abandon a replacement. */
  @Test
  void returning_to_the_old_kek_before_the_rewrap_counts_as_corruption() {
    var unused = authenticate(disk, BOTH);

    assertThatThrownBy(() -> authenticate(disk, KEK)).hasMessageStartingWith("STORE_CORRUPTED");
  }

  @Test
  void a_store_without_its_mac_key_is_corrupted_and_gets_no_new_one() {
    disk.commit(Map.of(MAC_KEY, Optional.empty()));

    assertThatThrownBy(() -> authenticate(disk, KEK)).hasMessageStartingWith("STORE_CORRUPTED");
    assertThat(disk.get(MAC_KEY)).isEmpty();
  }
}
