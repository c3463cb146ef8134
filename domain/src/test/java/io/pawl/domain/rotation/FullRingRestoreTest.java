// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static io.pawl.domain.arbitrary.KeyFixtures.TIME;
import static io.pawl.domain.arbitrary.KeyFixtures.bootstrap;
import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore makes room for its two keys, and never at the expense of data. */
class FullRingRestoreTest {
  private static final ClusterId ORIGIN = new ClusterId(1, 2);
  private static final long FIRST_NEW_ID = 10_000;

  private static final String COUNT = "!sealed-total|";

  private final InMemoryMachine machine = new InMemoryMachine();

  @ParameterizedTest
  @CsvSource({"4094, 0", "4095, 1", "4096, 2"})
  void only_as_many_keys_are_retired_as_necessary(int size, int retired) {
    fillRing(size, id -> false);

    restore(FIRST_NEW_ID);

    assertThat(retiredKeys()).hasSize(retired);
    assertThat(KeyRing.storedIn(machine.view()).orElseThrow().isFull()).isTrue();
  }

  @Test
  void the_oldest_keys_without_ciphertexts_are_retired() {
    fillRing(KeyRing.MAX_KEYS, id -> id == 1 || id == 3);

    restore(FIRST_NEW_ID);

    assertThat(retiredKeys()).containsExactly(2L, 4L);
    assertThat(KeyTable.get(machine.view(), new DekId(2))).isEmpty();
  }

  @Test
  void the_keys_that_were_active_can_make_room_in_every_restore() {
    fillRing(KeyRing.MAX_KEYS, id -> id < 4095);

    restore(FIRST_NEW_ID);
    restore(FIRST_NEW_ID + 2);
    restore(FIRST_NEW_ID + 4);

    assertThat(retiredKeys()).containsExactly(4095L, 4096L);
  }

  @Test
  void a_restore_fails_rather_than_retire_a_key_that_encrypts_data() {
    fillRing(KeyRing.MAX_KEYS, id -> true);

    assertThatThrownBy(() -> restore(FIRST_NEW_ID))
        .hasMessageContainingAll("KEY_RING_FULL", "no room for its own keys");
  }

  /** Numbers the keys from 1, by age. The last one is the only raft key. */
  private void fillRing(int size, LongPredicate hasCiphertexts) {
    List<RingKey> keys = new ArrayList<>();
    for (long id = 1; id < size; id++) {
      keys.add(new RingKey(key(new DekId(id)), Purpose.STORAGE, TIME, id));
      if (hasCiphertexts.test(id)) {
        machine.putCounter(new ByteWriter().bytes(Bytes.utf8(COUNT)).u32(id).toBytes(), 1);
      }
    }
    keys.add(new RingKey(key(new DekId(size)), Purpose.RAFT, TIME, size));
    KeyRing ring = new KeyRing(new DekId(size - 1L), new DekId(size), keys);
    machine.putRow(KeyRingCodec.KEY, KeyRingCodec.encode(ring));
  }

  private void restore(long firstId) {
    machine.restore(bootstrap(new DekId(firstId), new DekId(firstId + 1)), ORIGIN);
  }

  /** The retired keys among those of the original ring. */
  private LongStream retiredKeys() {
    return LongStream.rangeClosed(1, KeyRing.MAX_KEYS)
        .filter(id -> KeyTable.isRetired(machine.view(), new DekId(id)));
  }
}
