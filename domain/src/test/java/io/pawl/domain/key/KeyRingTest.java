// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KeyRingTest {
  private static final RingKey STORAGE = key(9, Purpose.STORAGE);
  private static final RingKey RAFT = key(7, Purpose.RAFT);
  private static final KekHistory KEK = KekHistory.startingWith(new KekId(1));
  private static final KeyRing INITIAL = KeyRing.initial(STORAGE, RAFT, KEK);

  @Test
  void rotation_activates_the_new_key_for_its_purpose_and_keeps_the_old_one() {
    RingKey next = key(8, Purpose.STORAGE);

    KeyRing rotated = INITIAL.rotatedTo(next);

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
    RingKey duplicate = key(10, RAFT.wrapped());

    assertRejected(storage, raft, List.of(STORAGE, RAFT), "not sorted by id");
    assertRejected(storage, raft, List.of(RAFT, RAFT, STORAGE), "not sorted by id");
    assertRejected(storage, raft, List.of(RAFT, STORAGE, duplicate), "identical");
    assertRejected(storage, raft, List.of(STORAGE), "missing or has the wrong purpose");
    assertRejected(raft, storage, List.of(RAFT, STORAGE), "missing or has the wrong purpose");
  }

  private static void assertRejected(
      DekId storage, DekId raft, List<RingKey> keys, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KeyRing(storage, raft, keys, KEK))
        .withMessageContaining(message);
  }

  @Test
  void a_ring_is_limited_to_4096_keys() {
    List<RingKey> keys =
        LongStream.rangeClosed(1, 4095)
            .mapToObj(id -> key(id, id == 1 ? Purpose.RAFT : Purpose.STORAGE))
            .toList();
    KeyRing almostFull = new KeyRing(new DekId(2), new DekId(1), keys, KEK);

    KeyRing full = almostFull.rotatedTo(key(4096, Purpose.RAFT));

    assertThat(almostFull.isFull()).isFalse();
    assertThat(full.isFull()).isTrue();
    assertThatIllegalArgumentException().isThrownBy(() -> full.rotatedTo(key(4097, Purpose.RAFT)));
  }

  @Test
  void a_key_must_have_1_to_4096_wrapped_bytes_and_a_nonnegative_revision() {
    assertThat(key(1, wrapped(4096)).wrapped().bytes().length()).isEqualTo(4096);
    assertThatIllegalArgumentException().isThrownBy(() -> key(1, wrapped(4097)));
    assertThatIllegalArgumentException().isThrownBy(() -> key(1, wrapped(0)));
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new RingKey(
                new WrappedKey(RAFT.id(), RAFT.wrapped()), Purpose.RAFT, new CreatedAt(1), -1));
  }

  @Test
  void a_key_conflicts_with_one_that_has_the_same_id_or_wrapped_bytes() {
    assertThat(INITIAL.conflictWith(key(9, wrapped(1)))).contains(STORAGE);
    assertThat(INITIAL.conflictWith(key(1, STORAGE.wrapped()))).contains(STORAGE);
    assertThat(INITIAL.conflictWith(key(1, wrapped(1)))).isEmpty();
    assertThat(STORAGE.conflictsWith(key(9, wrapped(1)))).isTrue();
  }

  @Test
  void rewrapping_changes_only_the_wrapped_bytes() {
    KeyRing rewrapped = INITIAL.rewrapped(List.of(wrapped(1), wrapped(2)));

    assertThat(rewrapped.keys())
        .extracting(RingKey::wrapped)
        .containsExactly(wrapped(1), wrapped(2));
    assertThat(rewrapped.rewrapped(List.of(RAFT.wrapped(), STORAGE.wrapped()))).isEqualTo(INITIAL);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> INITIAL.rewrapped(List.of(wrapped(1), wrapped(2), wrapped(3))));
  }

  @Test
  void only_the_raft_keys_of_a_ring_accept_writers() {
    KeyRing ring = INITIAL.rotatedTo(key(10, Purpose.RAFT));

    assertThat(LongStream.rangeClosed(1, 11).filter(id -> ring.acceptsWriters(new DekId(id))))
        .containsExactly(7L, 10L);
  }

  @Test
  void a_ring_round_trips() {
    RingKey timestamped =
        new RingKey(
            new WrappedKey(new DekId(DekId.MAX), wrapped(1)), Purpose.RAFT, new CreatedAt(-1), 5);
    KeyRing ring = INITIAL.withKekHistory(KEK.replacedBy(new KekId(2))).rotatedTo(timestamped);

    Bytes encoded = KeyRingCodec.encode(ring);

    assertThat(KeyRingCodec.decode(encoded)).isEqualTo(new Decoded.Value<>(ring));
    assertThat(KeyRingCodec.activeRaft(encoded)).isEqualTo(timestamped.id());
  }

  /// An older release must fail rather than misread the ring and lose keys.
  @Test
  void an_unknown_format_version_is_rejected() {
    byte[] bytes = KeyRingCodec.encode(INITIAL).toArray();
    bytes[0] = 4;

    assertThat(KeyRingCodec.decode(Bytes.wrap(bytes)))
        .isEqualTo(
            new Decoded.Malformed<>(CoreError.STORED_VALUE_MALFORMED, "Unknown version 04."));
  }

  @Test
  void to_string_shows_ids_but_no_key_material() {
    assertThat(INITIAL).hasToString("2 keys, active 9 for storage and 7 for raft");
    assertThat(STORAGE).hasToString("key 9 for STORAGE from revision 3");
  }

  private static WrappedDek wrapped(int length) {
    return new WrappedDek(Bytes.copyOf(new byte[length]));
  }

  private static RingKey key(long id, WrappedDek wrapped) {
    return new RingKey(new WrappedKey(new DekId(id), wrapped), Purpose.RAFT, new CreatedAt(1), 0);
  }

  private static RingKey key(long id, Purpose purpose) {
    WrappedDek wrapped = new WrappedDek(Bytes.ofHex("%016x".formatted(id)));
    return new RingKey(new WrappedKey(new DekId(id), wrapped), purpose, new CreatedAt(1), 3);
  }

  @Test
  void a_truncated_ring_has_no_active_key() {
    assertThatThrownBy(() -> KeyRingCodec.activeRaft(Bytes.ofHex("0107")))
        .hasMessageStartingWith("STORED_VALUE_MALFORMED");
  }
}
