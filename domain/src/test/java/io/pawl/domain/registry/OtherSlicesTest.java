// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.bootstrap;
import static io.pawl.domain.arbitrary.KeyFixtures.rotation;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.EmptySlice;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.State;
import io.pawl.domain.rotation.EnvelopeOwner;
import io.pawl.domain.rotation.KeyChange.Retire;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the registry consults a slice that has keys and envelopes of its own. */
class OtherSlicesTest {
  private static final DekId OWN_KEY = new DekId(50);

  private final Owner owner = new Owner();
  private final InMemoryMachine machine = InMemoryMachine.withRegistry(owner);

  private static final class Owner extends EmptySlice implements KeyOwner, EnvelopeOwner {
    final List<NodeSlot> writers = new ArrayList<>();
    long envelopes;

    @Override
    public boolean hasKey(State state, DekId id) {
      return id.equals(OWN_KEY);
    }

    @Override
    public boolean acceptsWriters(State state, DekId id) {
      return hasKey(state, id);
    }

    @Override
    public void writerAdded(CommandTransaction tx, WriterKey writer) {
      writers.add(writer.slot());
    }

    @Override
    public long envelopesUnder(State state, DekId key) {
      return envelopes;
    }

    @Override
    public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
      return Optional.empty();
    }

    @Override
    public Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now) {
      return Stream.empty();
    }

    @Override
    public Bytes reencrypt(
        Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal) {
      return row;
    }

    @Override
    public void envelopeRestored(CommandTransaction tx, DekId key) {}
  }

  @BeforeEach
  void addKeys() {
    machine.execute(bootstrap(STORAGE, RAFT)).orThrow();
  }

  @Test
  void a_key_is_retired_only_once_it_encrypts_nothing() {
    machine.execute(rotation(Purpose.STORAGE, new DekId(9))).orThrow();

    owner.envelopes = 2;
    assertThat(machine.execute(new Retire(STORAGE)))
        .isEqualTo(new Refused(CoreError.KEY_IN_USE, "Key 7 still encrypts 2 ciphertexts."));
    owner.envelopes = 0;
    assertThat(machine.execute(new Retire(STORAGE))).isInstanceOf(Done.class);
  }

  @Test
  void the_ring_cannot_take_the_id_of_another_slices_key() {
    assertThat(machine.execute(rotation(Purpose.RAFT, OWN_KEY)))
        .isEqualTo(new Refused(CoreError.KEY_CONFLICT, "Key id 50 is already in use."));
  }

  @Test
  void writers_are_listed_by_slot_and_summarized() {
    assertThat(WriterTable.summary(machine.view(), OWN_KEY).epochsLeft()).isEqualTo(65_536);

    register(OWN_KEY, 2, 35);
    register(OWN_KEY, 1, 3);
    register(OWN_KEY, 1, 4);

    assertThat(slotsAfter(Optional.empty())).containsExactly(1, 2);
    assertThat(slotsAfter(Optional.of(new NodeSlot(1)))).containsExactly(2);
    assertThat(WriterTable.summary(machine.view(), OWN_KEY))
        .isEqualTo(new WriterTable.Summary(2, 35))
        .returns(65_500, WriterTable.Summary::epochsLeft);
  }

  @Test
  void a_slice_learns_of_each_writer_once_and_can_remove_them() {
    register(OWN_KEY, 1, 3);
    register(OWN_KEY, 1, 4);
    register(OWN_KEY, 1, 4);
    register(STORAGE, 2, 0);
    assertThat(owner.writers).containsExactly(new NodeSlot(1));

    machine.execute(new Edit(tx -> WriterTable.remove(tx, OWN_KEY, owner.writers)));

    assertThat(slotsAfter(Optional.empty())).isEmpty();
    assertThat(WriterTable.summary(machine.view(), OWN_KEY).writers()).isZero();
  }

  private void register(DekId key, long node, int epoch) {
    Registration request =
        new Registration(key, new NodeId(node), new LocalEpoch(epoch), new Incarnation(1, 2));
    machine.execute(new Register(request)).orThrow();
  }

  private Stream<Integer> slotsAfter(Optional<NodeSlot> slot) {
    return WriterTable.list(machine.view(), OWN_KEY, slot).items().stream()
        .map(row -> row.key().slot().value());
  }
}
