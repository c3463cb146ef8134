// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static io.pawl.domain.TestState.RAFT;
import static io.pawl.domain.TestState.STORAGE;
import static io.pawl.domain.TestState.TIME;
import static io.pawl.domain.TestState.key;
import static io.pawl.domain.TestState.registration;
import static io.pawl.domain.TestState.rotation;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.Register;
import io.pawl.domain.Command.Rewrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome;
import io.pawl.domain.writer.WriterRow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Keys, and the writers that may use them. */
class KeyChangesTest {
  private static final DekId NEXT = new DekId(9);

  @Test
  void the_first_keys_are_stored_with_their_writers() {
    TestState state = new TestState();
    Registration writer = registration(STORAGE, 0);

    assertThat(state.make(new Bootstrap(TIME, key(STORAGE), key(RAFT), List.of(writer))))
        .isEqualTo(new Done(1, 0));

    RingKey storage = new RingKey(key(STORAGE), Purpose.STORAGE, TIME, 1);
    RingKey raft = new RingKey(key(RAFT), Purpose.RAFT, TIME, 1);
    assertThat(state.view().keys().ring()).contains(KeyRing.ofFirst(storage, raft));
    assertThat(state.view().keys().activeStorageKey()).contains(STORAGE);
    assertThat(state.view().writers().list(STORAGE))
        .extracting("key")
        .containsExactly(writer.key());
    assertThat(state.view().writers().list(RAFT)).isEmpty();
  }

  @Test
  void a_rotation_registers_its_proposer_under_the_new_key_and_keeps_the_old_one() {
    TestState state = TestState.founded();

    assertThat(state.make(rotation(Purpose.STORAGE, NEXT))).isEqualTo(new Done(2, 0));

    assertThat(keys(state)).extracting(RingKey::id).containsExactly(STORAGE, RAFT, NEXT);
    assertThat(state.view().keys().activeStorageKey()).contains(NEXT);
    assertThat(state.view().writers().get(registration(NEXT, 1).key())).isPresent();
  }

  @Test
  void a_new_kek_changes_only_the_wrapped_bytes() {
    TestState state = TestState.founded();
    List<RingKey> before = keys(state);
    WrappedKey storage = new WrappedKey(STORAGE, new WrappedDek(Bytes.ofHex("01")));
    WrappedKey raft = new WrappedKey(RAFT, new WrappedDek(Bytes.ofHex("02")));

    state.make(new Rewrap(TIME, List.of(storage, raft)));

    assertThat(keys(state))
        .containsExactly(
            new RingKey(storage, Purpose.STORAGE, TIME, before.get(0).revision()),
            new RingKey(raft, Purpose.RAFT, TIME, before.get(1).revision()));
  }

  /** The backup may not know the last epochs under the old keys. */
  @Test
  void a_cluster_that_is_founded_from_a_backup_only_opens_with_the_old_keys() {
    TestState state = TestState.founded();
    ClusterId first = new ClusterId(1, 2);
    DekId raft = new DekId(10);

    state.change(tables -> StateMachine.restore(tables, bootstrap(key(NEXT), key(raft)), first));

    assertThat(state.view().keys().activeStorageKey()).contains(NEXT);
    assertThat(state.view().keys().get(STORAGE).orElseThrow().origin()).contains(first);
    assertThat(state.view().revision()).isGreaterThan(1L << 32);
    assertThat(new Register(registration(STORAGE, 1)).decide(state.view(), 0).toResult())
        .hasFieldOrPropertyWithValue("sentinel", Sentinel.KEY_UNKNOWN);
    assertThat(new Register(registration(NEXT, 1)).decide(state.view(), 0))
        .isInstanceOf(Done.class);

    ClusterId second = new ClusterId(3, 4);
    state.change(
        tables ->
            StateMachine.restore(
                tables, bootstrap(key(new DekId(11)), key(new DekId(12))), second));

    assertThat(state.view().keys().get(STORAGE).orElseThrow().origin()).contains(first);
    assertThat(state.view().keys().get(NEXT).orElseThrow().origin()).contains(second);
    KeyRing ring = state.view().keys().ring().orElseThrow();
    assertThat(KeyRingCodec.decode(KeyRingCodec.encode(ring)).orElseThrow()).isEqualTo(ring);
  }

  @Test
  void a_new_cluster_refuses_keys_that_conflict_and_writers_that_collide() {
    WrappedKey none = new WrappedKey(STORAGE, WrappedDek.NONE);
    WrappedKey sameBytes = new WrappedKey(RAFT, key(STORAGE).wrapped());
    Registration writer = registration(STORAGE, 1);

    assertRefused(new TestState(), bootstrap(none, key(RAFT)), Sentinel.KEY_SIZE);
    assertRefused(new TestState(), bootstrap(key(STORAGE), key(STORAGE)), Sentinel.KEY_CONFLICT);
    assertRefused(new TestState(), bootstrap(key(STORAGE), sameBytes), Sentinel.KEY_CONFLICT);
    assertRefused(
        new TestState(),
        bootstrap(key(STORAGE), key(RAFT), registration(NEXT, 1)),
        Sentinel.KEY_UNKNOWN);
    assertRefused(
        new TestState(),
        bootstrap(key(STORAGE), key(RAFT), writer, registration(STORAGE, 0)),
        Sentinel.EPOCH_ROLLBACK);
    assertRefused(new TestState(), rotation(Purpose.RAFT, NEXT), Sentinel.NOT_BOOTSTRAPPED);
    assertRefused(
        new TestState(),
        new Rewrap(TIME, List.of(key(STORAGE), key(RAFT))),
        Sentinel.NOT_BOOTSTRAPPED);
  }

  @Test
  void a_ring_refuses_keys_that_conflict_with_it() {
    TestState state = TestState.founded();
    WrappedKey sameBytes = new WrappedKey(NEXT, key(STORAGE).wrapped());
    WrappedKey none = new WrappedKey(RAFT, WrappedDek.NONE);

    assertRefused(state, bootstrap(key(NEXT), key(RAFT)), Sentinel.ALREADY_BOOTSTRAPPED);
    assertRefused(state, rotation(Purpose.STORAGE, RAFT), Sentinel.KEY_CONFLICT);
    assertRefused(
        state,
        new Rotate(TIME, Rotate.Kind.ROTATE, Purpose.RAFT, sameBytes, registration(NEXT, 1)),
        Sentinel.KEY_CONFLICT);
    assertRefused(
        state,
        new Rotate(TIME, Rotate.Kind.ROTATE, Purpose.RAFT, key(NEXT), registration(RAFT, 1)),
        Sentinel.KEY_UNKNOWN);
    assertRefused(
        state,
        new Rotate(
            TIME, Rotate.Kind.ENABLE_RAFT_ENVELOPE, Purpose.RAFT, none, registration(RAFT, 1)),
        Sentinel.ENTRY_SUBTAG_UNKNOWN);
    assertRefused(
        state, new Rewrap(TIME, List.of(key(STORAGE), key(NEXT))), Sentinel.KEY_RING_CHANGED);
    assertRefused(state, new Rewrap(TIME, List.of(key(STORAGE), none)), Sentinel.KEY_SIZE);
    assertRefused(
        state,
        new Rewrap(TIME, List.of(key(STORAGE), new WrappedKey(RAFT, key(STORAGE).wrapped()))),
        Sentinel.KEY_CONFLICT);
  }

  @Test
  void a_ring_has_4096_keys_at_most() {
    TestState state = new TestState();
    List<RingKey> keys =
        LongStream.rangeClosed(1, 4096)
            .mapToObj(DekId::new)
            .map(
                id ->
                    new RingKey(key(id), id.value() == 1 ? Purpose.RAFT : Purpose.STORAGE, TIME, 1))
            .toList();
    state.change(tables -> tables.keys().put(new KeyRing(new DekId(2), new DekId(1), keys)));

    assertRefused(state, rotation(Purpose.STORAGE, new DekId(5000)), Sentinel.KEY_RING_FULL);
  }

  @Test
  void a_writer_registers_under_the_keys_of_the_cluster() {
    TestState state = TestState.founded();
    Registration writer = registration(STORAGE, 3);

    assertThat(state.make(new Register(writer)).orThrow().registration())
        .containsInstanceOf(RegistrationOutcome.Inserted.class);
    assertRefused(state, new Register(registration(NEXT, 3)), Sentinel.KEY_UNKNOWN);
    assertRefused(state, new Register(registration(STORAGE, 2)), Sentinel.EPOCH_ROLLBACK);
    assertThat(state.view().writers().get(writer.key()))
        .contains(
            new WriterRow(writer.node(), writer.epoch(), writer.epoch(), writer.incarnation()));
  }

  private static List<RingKey> keys(TestState state) {
    return state.view().keys().ring().orElseThrow().keys();
  }

  private static Bootstrap bootstrap(WrappedKey storage, WrappedKey raft, Registration... cohort) {
    return new Bootstrap(TIME, storage, raft, List.of(cohort));
  }

  private static void assertRefused(TestState state, Command command, Sentinel sentinel) {
    assertThat(state.make(command))
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.sentinel()).isEqualTo(sentinel));
  }
}
