// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static io.pawl.domain.arbitrary.KeyFixtures.KEK;
import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.TIME;
import static io.pawl.domain.arbitrary.KeyFixtures.bootstrap;
import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static io.pawl.domain.arbitrary.KeyFixtures.registration;
import static io.pawl.domain.arbitrary.KeyFixtures.rotation;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.rotation.KeyChange.AutoRotate;
import io.pawl.domain.rotation.KeyChange.Bootstrap;
import io.pawl.domain.rotation.KeyChange.Rotate;
import io.pawl.domain.rotation.KeyChange.ScheduleRotation;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/// The key commands and cases that `RegistryProperties` leaves out to stay small.
class KeyChangeTest {
  private static final DekId NEXT = new DekId(9);
  private static final WrappedKey EMPTY_RAFT = new WrappedKey(RAFT, WrappedDek.EMPTY);
  private static final WrappedKey RAFT_AS_STORAGE = new WrappedKey(RAFT, key(STORAGE).wrapped());

  private final InMemoryMachine machine = new InMemoryMachine();

  @Test
  void a_bootstrap_sets_the_version_and_registers_its_cohort_once() {
    Registration writer = registration(RAFT, 1);

    machine
        .execute(
            new Bootstrap(
                TIME, key(STORAGE), key(RAFT), List.of(writer), ClusterVersion.SUPPORTED, KEK))
        .orThrow();

    assertThat(machine.view().clusterVersion()).isEqualTo(ClusterVersion.SUPPORTED);
    assertThat(WriterTable.get(machine.view(), writer.rowKey())).isPresent();
    assertRefused(bootstrap(NEXT, RAFT), RefusalCode.ALREADY_BOOTSTRAPPED, 7, 8);
  }

  @Test
  void an_invalid_bootstrap_leaves_no_key_ring() {
    assertRefused(bootstrap(RAFT, RAFT), RefusalCode.KEY_ID_IN_USE, 8);
    assertRefused(
        new Bootstrap(TIME, key(STORAGE), EMPTY_RAFT, List.of(), ClusterVersion.INITIAL, KEK),
        RefusalCode.KEY_EMPTY,
        8);
    assertRefused(
        new Bootstrap(TIME, key(STORAGE), RAFT_AS_STORAGE, List.of(), ClusterVersion.INITIAL, KEK),
        RefusalCode.KEY_BYTES_IN_USE,
        8,
        7);
    assertRefused(
        new Bootstrap(
            TIME,
            key(STORAGE),
            key(RAFT),
            List.of(registration(STORAGE, 1)),
            ClusterVersion.INITIAL,
            KEK),
        RefusalCode.WRITER_KEY_NOT_ADDED,
        0xabcd,
        7);

    assertRefused(rotation(Purpose.RAFT, NEXT), RefusalCode.NOT_BOOTSTRAPPED);
    assertRefused(rewrap(key(RAFT)), RefusalCode.NOT_BOOTSTRAPPED);
  }

  @Test
  void a_rewrap_needs_distinct_bytes_for_exactly_the_keys_in_the_ring() {
    machine.execute(bootstrap(STORAGE, RAFT));

    assertRefused(rewrap(key(NEXT)), RefusalCode.KEY_RING_CHANGED, 2, 2);
    assertRefused(rewrap(EMPTY_RAFT), RefusalCode.KEY_EMPTY, 8);
    assertRefused(rewrap(RAFT_AS_STORAGE), RefusalCode.REWRAP_DUPLICATE);
    machine.execute(rewrap(new WrappedKey(RAFT, key(NEXT).wrapped()))).orThrow();

    assertThat(KeyTable.get(machine.view(), RAFT).map(RingKey::wrapped))
        .contains(key(NEXT).wrapped());
  }

  @Test
  void racing_automatic_rotations_add_one_key() {
    machine.execute(bootstrap(STORAGE, RAFT));

    machine.execute(new AutoRotate(RAFT, rotation(Purpose.RAFT, NEXT))).orThrow();

    assertRefused(
        new AutoRotate(RAFT, rotation(Purpose.RAFT, new DekId(10))),
        RefusalCode.KEY_ALREADY_ROTATED,
        8);
  }

  @Test
  void a_rotation_period_is_at_least_an_hour() {
    machine.execute(new ScheduleRotation(3_600_000)).orThrow();

    assertThat(KeyTable.rotationPeriod(machine.view())).isEqualTo(3_600_000);
    assertThatIllegalArgumentException().isThrownBy(() -> new ScheduleRotation(3_599_999));
  }

  @Test
  void a_restore_retires_every_inherited_key() {
    machine.execute(bootstrap(STORAGE, RAFT));
    machine.execute(rotation(Purpose.RAFT, NEXT));

    machine.restore(bootstrap(new DekId(11), new DekId(12)));

    assertThat(KeyRing.storedIn(machine.view()).orElseThrow().keys())
        .extracting(RingKey::id)
        .containsExactly(new DekId(11), new DekId(12));
    assertThat(List.of(STORAGE, RAFT, NEXT)).allMatch(id -> KeyTable.isRetired(machine.view(), id));
  }

  @Test
  void commands_are_limited_in_size() {
    assertSizes(2, 4096, size -> new KekChange.Replace(KEK, KEK, nCopies(size, key(STORAGE))));
    assertSizes(
        0,
        16_384,
        size ->
            new Bootstrap(
                TIME,
                key(STORAGE),
                key(RAFT),
                nCopies(size, registration(STORAGE, 1)),
                ClusterVersion.INITIAL,
                KEK));
  }

  @Test
  void a_rotation_needs_a_wrapped_key() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new Rotate(TIME, Purpose.RAFT, EMPTY_RAFT, Optional.of(registration(RAFT, 1)), KEK));
  }

  @Test
  void only_the_rotation_of_a_raft_key_registers_a_writer() {
    Optional<Registration> writer = Optional.of(registration(NEXT, 1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Rotate(TIME, Purpose.STORAGE, key(NEXT), writer, KEK));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Rotate(TIME, Purpose.RAFT, key(NEXT), Optional.empty(), KEK));
  }

  @Test
  void a_key_change_names_the_raft_key_that_it_adds() {
    Rotate rotation = rotation(Purpose.RAFT, RAFT);

    assertThat(
            List.of(
                new Bootstrap(
                    TIME, key(STORAGE), key(RAFT), List.of(), ClusterVersion.INITIAL, KEK),
                rotation,
                new KeyChange.AutoRotate(STORAGE, rotation)))
        .map(change -> change.addedRaftKey().orElseThrow().id())
        .containsOnly(RAFT);
    assertThat(rotation(Purpose.STORAGE, STORAGE).addedRaftKey()).isEmpty();
  }

  @Test
  void only_the_bootstrap_bypasses_a_full_queue() {
    assertThat(bootstrap(STORAGE, RAFT).priority()).isEqualTo(Priority.ESSENTIAL);
    assertThat(rotation(Purpose.RAFT, NEXT).priority()).isEqualTo(Priority.ROUTINE);
  }

  private static void assertSizes(int min, int max, IntFunction<Command> constructor) {
    assertThatNoException().isThrownBy(() -> constructor.apply(min));
    assertThatNoException().isThrownBy(() -> constructor.apply(max));
    assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(max + 1));
    if (min > 0) {
      assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(min - 1));
    }
  }

  private static Command rewrap(WrappedKey second) {
    return new KekChange.Replace(KEK, new KekId(0xb), List.of(key(STORAGE), second));
  }

  private void assertRefused(Command command, RefusalCode code, long... arguments) {
    assertThat(machine.execute(command)).isEqualTo(Refusal.of(code, arguments).toResult());
  }
}
