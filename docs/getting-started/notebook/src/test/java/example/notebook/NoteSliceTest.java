// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.replica.keys.KeyGenerator;
import io.pawl.app.replica.keys.UnwrappedKeys;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Runs the slice in the real state machine, and compares it with a map. */
final class NoteSliceTest {
  @Property
  void a_key_can_be_retired_exactly_when_no_note_needs_it(@ForAll("histories") List<Step> history) {
    Machine machine = new Machine();
    List<DekId> oldKeys = new ArrayList<>();
    Map<Bytes, DekId> model = new HashMap<>();

    for (Step step : history) {
      DekId key = machine.activeKey();
      Ciphertext note = machine.encrypt(step.title());
      if (step.rotationComesFirst()) {
        oldKeys.add(key);
        machine.rotate();
      } else {
        model.put(note.key(), key);
      }
      assertThat(machine.accepts(new PutNote(note)))
          .as("write accepted")
          .isEqualTo(!step.rotationComesFirst());
    }

    for (DekId key : oldKeys) {
      boolean isUnused = !model.containsValue(key);
      assertThat(machine.accepts(new KeyChange.Retire(key))).as("key retired").isEqualTo(isUnused);
    }
  }

  /** A write, which a key rotation may overtake between its encryption and the log. */
  record Step(String title, boolean rotationComesFirst) {}

  /** There are few titles, so that notes are often replaced. */
  @Provide
  Arbitrary<List<Step>> histories() {
    return Combinators.combine(Arbitraries.of("a", "b", "c"), Arbitraries.of(false, true))
        .as(Step::new)
        .list()
        .ofMaxSize(20);
  }

  /** The state machine of an initialized cluster, without a log, a disk or a thread. */
  private static final class Machine {
    private static final ClusterId CLUSTER = new ClusterId(1, 2);

    private final Entropy entropy = new SystemEntropy();
    private final StateMachine machine =
        new StateMachine(Notebook.CATALOG.state(new InMemoryStore()));
    private final State state = machine.state();
    private final KeyGenerator keys =
        new KeyGenerator(
            new NodeName("n1"),
            new UnwrappedKeys(new InMemoryKek(1), new Keystore(CLUSTER)),
            entropy,
            () -> 1);

    Machine() {
      apply(keys.bootstrap(state)).orThrow();
    }

    DekId activeKey() {
      return KeyTable.activeStorageKey(state).orElseThrow();
    }

    void rotate() {
      apply(keys.rotate(Purpose.STORAGE, state)).orThrow();
    }

    /** The state machine never decrypts, so any key with the active key's id will do. */
    Ciphertext encrypt(String title) {
      DekId active = activeKey();
      KeyBinding binding = new KeyBinding(CLUSTER, active, Purpose.STORAGE);
      Keystore keystore = new Keystore(CLUSTER);
      keystore.add(binding, SecretBytes.filledBy(entropy::fill));
      Registration writer =
          new Registration(active, new NodeId(1), new LocalEpoch(0), entropy.incarnation());
      Sealer sealer = new Sealer(keystore, new Receipts(CLUSTER).redeem(writer, 1), entropy);
      return Notebook.NOTES.seal(state, sealer, Bytes.utf8(title), Bytes.EMPTY);
    }

    boolean accepts(Command command) {
      return apply(command) instanceof Result.Done;
    }

    /** Encodes and decodes the command first, as the log would. */
    private Result apply(Command command) {
      Command decoded = Notebook.CATALOG.decodeCommand(command.encode()).orElseThrow();
      return machine.apply(new Proposal(entropy.requestId(state.revision()), decoded));
    }
  }
}
