// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.CoreRefusal;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.Refusal;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.SealFixtures;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;

class SealedTableProperties {
  private static final SealedTable NOTES = SealedTable.named("note");
  private static final SealedTable DRAFTS = SealedTable.named("note-draft");
  private static final SealedTable UNLISTED = SealedTable.named("unlisted");
  private static final Catalog CATALOG = new Catalog(List.of(new RegistrySlice(), DRAFTS, NOTES));
  private static final Bytes KEY = Bytes.utf8("key");

  enum Action {
    PUT,
    PUT_UNDER_EARLIER_KEY,
    REMOVE,
    ROTATE,
    RESTORE,
    SCAN,
    RESEAL,
    DELIVER,
    RETIRE
  }

  record Step(Action action, int choice) {}

  @Property(tries = 200)
  void counts_equal_a_scan_and_no_row_is_stranded_or_reverted(
      @ForAll("histories") List<Step> steps) {
    Cluster cluster = new Cluster();
    for (Step step : steps) {
      cluster.take(step);
      cluster.verify();
    }

    cluster.rotate();
    cluster.outdated().forEach(batch -> cluster.execute(cluster.reseal(batch)).orThrow());
    for (Sealer old : cluster.sealers.subList(1, cluster.sealers.size())) {
      cluster.execute(new KeyChange.Retire(old.key())).orThrow();
    }
    cluster.verify();
  }

  @Provide
  Arbitrary<List<Step>> histories() {
    return Combinators.combine(Arbitraries.of(Action.class), Arbitraries.of(0, 1, 2))
        .as(Step::new)
        .list()
        .ofMaxSize(80)
        .withSizeDistribution(RandomDistribution.uniform());
  }

  @Example
  void a_put_into_the_wrong_table_refuses_the_whole_command() {
    Cluster cluster = new Cluster();
    Ciphertext note = NOTES.seal(cluster.state, cluster.active(), KEY, KEY);
    Result refused = Refusal.of(CoreRefusal.WRONG_TABLE).toResult();

    assertThat(
            cluster.execute(
                new Edit(
                    tx -> {
                      NOTES.put(tx, note);
                      DRAFTS.put(tx, note);
                    })))
        .isEqualTo(refused);
    assertThat(cluster.execute(new Edit(tx -> UNLISTED.put(tx, note)))).isEqualTo(refused);
    assertThat(cluster.machine.rows("!sealed")).isEmpty();
  }

  @Example
  void a_member_that_lacks_a_table_does_not_refuse_what_the_others_store() {
    Cluster cluster = new Cluster();
    Ciphertext note = NOTES.seal(cluster.state, cluster.active(), KEY, KEY);
    Ciphertext ofOtherRelease = new Ciphertext(UNLISTED.name(), KEY, note.envelope);

    assertThatThrownBy(() -> cluster.execute(new Edit(tx -> NOTES.put(tx, ofOtherRelease))))
        .hasMessageContaining("lacks table unlisted");
  }

  @Example
  void an_unlisted_table_and_oversized_arguments_are_rejected() {
    Cluster cluster = new Cluster();
    State state = cluster.state;
    Sealer sealer = cluster.active();
    Bytes longKey = Bytes.wrap(new byte[Ciphertext.MAX_KEY_BYTES + 1]);
    Bytes longValue = Bytes.wrap(new byte[Ciphertext.MAX_PLAINTEXT_BYTES + 1]);
    Bytes encoded =
        new ByteWriter()
            .string("note")
            .blob(longKey)
            .blob(NOTES.seal(state, sealer, KEY, KEY).envelope)
            .toBytes();

    assertThatIllegalArgumentException().isThrownBy(() -> UNLISTED.seal(state, sealer, KEY, KEY));
    assertThatIllegalArgumentException().isThrownBy(() -> UNLISTED.envelope(state, KEY));
    assertThatIllegalArgumentException().isThrownBy(() -> NOTES.seal(state, sealer, longKey, KEY));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NOTES.seal(state, sealer, KEY, longValue));
    assertThatIllegalArgumentException().isThrownBy(() -> NOTES.envelope(state, longKey));
    assertThat(Decoded.parse(encoded, CoreError.ENTRY_MALFORMED, Ciphertext::read))
        .isInstanceOf(Decoded.Malformed.class);
  }

  @Example
  void each_of_the_largest_values_gets_a_batch_of_its_own() {
    Cluster cluster = new Cluster();
    Bytes largest = Bytes.wrap(new byte[Ciphertext.MAX_PLAINTEXT_BYTES]);
    cluster.put(cluster.active(), Bytes.EMPTY, largest);
    cluster.put(cluster.active(), KEY, largest);
    cluster.rotate();

    assertThat(cluster.outdated().stream().map(cluster::reseal)).hasSize(2);
  }

  @Example
  void an_envelope_is_bound_to_its_table_and_key() {
    Cluster cluster = new Cluster();
    cluster.put(cluster.active(), KEY, KEY);

    assertThat(NOTES.envelope(cluster.state, KEY).map(BoundEnvelope::context))
        .contains(Bytes.utf8("!sealed:note|key"));
    assertThat(CATALOG.tablesWithSecretKeys()).contains(Bytes.utf8("!sealed:note|"));
  }

  /** Its lists start with the latest element. */
  private static final class Cluster {
    final InMemoryMachine machine = new InMemoryMachine(CATALOG);
    final State state = machine.view();
    final Random random = new SecureRandom();
    final Keystore keys = new Keystore(SealFixtures.CLUSTER);
    final List<Sealer> sealers = new ArrayList<>();
    final List<EnvelopeOwner.Batch> scanned = new ArrayList<>();
    final List<Command> inFlight = new ArrayList<>();
    final Map<Bytes, Bytes> expected = new TreeMap<>();

    Cluster() {
      execute(newKeys()).orThrow();
      execute(new Command.Upgrade(ClusterVersion.V4, List.of())).orThrow();
    }

    void take(Step step) {
      Bytes key = Bytes.wrap(new byte[step.choice()]);
      Bytes value = Bytes.utf8("at revision " + state.revision());
      switch (step.action()) {
        case PUT -> put(active(), key, value);
        case PUT_UNDER_EARLIER_KEY -> pick(sealers, step).ifPresent(it -> put(it, key, value));
        case REMOVE -> {
          execute(new Edit(tx -> NOTES.remove(tx, key))).orThrow();
          expected.remove(key);
        }
        case ROTATE -> rotate();
        case RESTORE ->
            machine.restore(newKeys(), SealFixtures.CLUSTER, /* keepCredentials= */ false);
        case SCAN -> scanned.addAll(0, outdated());
        case RESEAL -> pick(scanned, step).ifPresent(it -> inFlight.add(0, reseal(it)));
        case DELIVER -> pick(inFlight, step).ifPresent(this::execute);
        case RETIRE -> sealers.forEach(it -> execute(new KeyChange.Retire(it.key())));
      }
    }

    static <T> Optional<T> pick(List<T> items, Step step) {
      return items.stream().skip(step.choice()).findFirst();
    }

    void put(Sealer sealer, Bytes key, Bytes value) {
      Ciphertext ciphertext = NOTES.seal(state, sealer, key, value);
      Command put = new Edit(tx -> NOTES.put(tx, ciphertext));
      Result predicted = StateMachine.dryRun(state, put).result().toResult();
      assertThat(execute(put)).isEqualTo(predicted);
      if (sealer.equals(active())) {
        expected.put(key, value);
      } else {
        assertThat(((Result.Refused) predicted).sentinel()).isEqualTo(CoreError.KEY_REPLACED);
      }
    }

    Result execute(Command command) {
      RequestId id = new RequestId(state.revision(), 0, random.nextLong());
      return machine.apply(List.of(new Proposal(id, command))).get(0);
    }

    Sealer active() {
      return sealers.get(0);
    }

    void rotate() {
      execute(KeyFixtures.rotation(Purpose.STORAGE, newStorageKey())).orThrow();
    }

    KeyChange.Bootstrap newKeys() {
      return KeyFixtures.bootstrap(newStorageKey(), new DekId(1000L + sealers.size()));
    }

    DekId newStorageKey() {
      DekId id = new DekId(1L + sealers.size());
      keys.add(
          new KeyBinding(keys.cluster(), id, Purpose.STORAGE),
          SecretBytes.filledBy(random::nextBytes));
      var nonces = new Receipts(keys.cluster()).redeem(KeyFixtures.registration(id, 1), 1);
      sealers.add(0, new Sealer(keys, nonces, random::nextBytes));
      return id;
    }

    List<EnvelopeOwner.Batch> outdated() {
      return NOTES.outdated(state, key -> !key.equals(active().key()), 0).toList();
    }

    Command reseal(EnvelopeOwner.Batch batch) {
      Command command =
          batch
              .replace(
                  old ->
                      Optional.of(
                          Bytes.wrap(active().seal(old.open(keys), old.context().toArray()))))
              .orElseThrow();
      assertThat(CATALOG.decodeCommand(command.encode()).orElseThrow()).isEqualTo(command);
      return command;
    }

    void verify() {
      Map<Bytes, Bytes> found = new TreeMap<>();
      List<DekId> used = new ArrayList<>();
      for (Bytes key : NOTES.keys(state, Optional.empty()).items()) {
        BoundEnvelope envelope = NOTES.envelope(state, key).orElseThrow();
        assertThat(KeyTable.get(state, envelope.key())).isPresent();
        used.add(envelope.key());
        found.put(key, Bytes.wrap(envelope.open(keys)));
      }
      assertThat(found).isEqualTo(expected);
      for (Sealer sealer : sealers) {
        assertThat(KeyTable.ciphertextsUnder(state, sealer.key()))
            .isEqualTo(used.stream().filter(sealer.key()::equals).count());
      }
    }
  }
}
