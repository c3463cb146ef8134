// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRingTest {
  private static final RingKey STORAGE = key(9, Purpose.STORAGE);
  private static final RingKey RAFT = key(7, Purpose.RAFT);
  private static final KeyRing FIRST = KeyRing.ofFirst(STORAGE, RAFT);

  @Test
  void rotation_activates_the_new_key_for_its_purpose_and_keeps_the_old_one() {
    RingKey next = key(8, Purpose.STORAGE);

    KeyRing rotated = FIRST.rotatedTo(next);

    assertThat(rotated.keys()).containsExactly(RAFT, next, STORAGE);
    assertThat(rotated.active(Purpose.STORAGE)).isEqualTo(next);
    assertThat(rotated.active(Purpose.RAFT)).isEqualTo(RAFT);
    assertThat(rotated.stateOf(next)).isEqualTo(KeyState.ACTIVE);
    assertThat(rotated.stateOf(STORAGE)).isEqualTo(KeyState.OLD);
    assertThat(rotated.rotatedTo(key(1, Purpose.RAFT)).stateOf(RAFT)).isEqualTo(KeyState.OLD);
  }

  @Test
  void an_invalid_ring_is_rejected() {
    DekId storage = STORAGE.id();
    DekId raft = RAFT.id();
    RingKey twin =
        new RingKey(
            new WrappedKey(new DekId(10), RAFT.wrapped()), Purpose.RAFT, RAFT.createdAt(), 0);

    assertRefused(storage, raft, List.of(STORAGE, RAFT), "not sorted by id");
    assertRefused(storage, raft, List.of(RAFT, RAFT, STORAGE), "not sorted by id");
    assertRefused(storage, raft, List.of(RAFT, STORAGE, twin), "identical");
    assertRefused(storage, raft, List.of(STORAGE), "missing or has the wrong purpose");
    assertRefused(raft, storage, List.of(RAFT, STORAGE), "missing or has the wrong purpose");
  }

  private static void assertRefused(DekId storage, DekId raft, List<RingKey> keys, String why) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KeyRing(storage, raft, keys))
        .withMessageContaining(why);
  }

  /** An older release must fail rather than misread the ring and lose keys. */
  @Test
  void an_unknown_format_version_is_rejected() {
    byte[] bytes = KeyRingCodec.encode(FIRST).toArray();
    bytes[0] = 2;

    assertThat(KeyRingCodec.decode(Bytes.owning(bytes)))
        .isEqualTo(
            new Decoded.Malformed<>(Sentinel.KEY_RING_VERSION_UNKNOWN, "Unknown version 02."));
  }

  @Test
  void to_string_shows_ids_but_no_key_material() {
    assertThat(FIRST).hasToString("2 keys, active 9 for storage and 7 for raft");
    assertThat(STORAGE).hasToString("key 9 for STORAGE from revision 3");
  }

  private static RingKey key(long id, Purpose purpose) {
    WrappedDek wrapped = new WrappedDek(Bytes.ofHex("%016x".formatted(id)));
    return new RingKey(new WrappedKey(new DekId(id), wrapped), purpose, CreatedAt.UNRECORDED, 3);
  }
}
