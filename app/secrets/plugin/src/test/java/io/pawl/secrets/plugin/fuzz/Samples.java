// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyChange.Bootstrap;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.seal.Salt;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.InMemoryStore;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.features.kv.ValueFixtures;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.state.SignOnFixtures;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A short log with every kind of command, and the state that it leads to. */
public final class Samples {
  public static final ClusterId CLUSTER = InMemoryMember.CLUSTER;

  private static final DekId STORAGE = new DekId(1);
  private static final DekId RAFT = new DekId(2);
  static final DekId ROTATED = new DekId(3);
  private static final CreatedAt TIME = new CreatedAt(5);
  private static final ValueName NAME = new ValueName("app/a");
  private static final ValueName OTHER = new ValueName("app/b");
  private static final Token PARENT = AccessFixtures.token("ops", "ops", true);
  private static final Token CHILD =
      Token.issue(
          Token.digestOf("app"),
          new TokenSpec(
              Identity.named("app", false),
              Lifetime.of(4, 0, 20, 0, true),
              2,
              "label",
              ImmutableSortedMap.of("team", "a"),
              Optional.empty()),
          Optional.of(PARENT.digest()),
          5);

  /** One proposal per entry. Some are refused. */
  public static final ImmutableList<Proposal> LOG = log();

  private Samples() {}

  private static ImmutableList<Proposal> log() {
    List<Command> commands = new ArrayList<>(commands());
    MountSamples.addTo(commands);
    TransitSamples.addTo(commands);
    commands.addAll(SignOnFixtures.commands(commands.size() + 1L, envelope(ROTATED)));
    return IntStream.range(0, commands.size())
        .mapToObj(index -> new Proposal(new RequestId(0, 0, index), commands.get(index)))
        .collect(ImmutableList.toImmutableList());
  }

  private static List<Command> commands() {
    return List.of(
        new Bootstrap(
            TIME,
            key(STORAGE, 1),
            key(RAFT, 2),
            List.of(writer(STORAGE, 0)),
            ClusterVersion.MINIMUM,
            Optional.empty()),
        new Register(writer(STORAGE, 1)),
        new Register(writer(STORAGE, 0)),
        write(put(NAME), put(OTHER)),
        write(put(NAME)),
        write(new ValueChange.Undo(NAME, Condition.NONE)),
        write(new ValueChange.Delete(NAME, Condition.ABSENT, false)),
        write(new ValueChange.Delete(OTHER, Condition.NONE, false)),
        write(new ValueChange.Mark(NAME, MarkKind.DESTROY, List.of(2L))),
        new KeyChange.Rotate(
            TIME, Purpose.STORAGE, key(ROTATED, 3), writer(ROTATED, 0), Optional.empty()),
        write(new ValueChange.Reencrypt(NAME, 1, 4, envelope(ROTATED))),
        write(
            new ValueChange.Configure(
                OTHER,
                ValueChange.Permitted.BOTH,
                new ValueMetadata.Update(
                    false,
                    new ValueSettings.Update(Optional.of(2L), Optional.of(true), Optional.of(9L)),
                    Optional.of(ImmutableSortedMap.of("a", "b"))))),
        new KekChange.Rewrap(TIME, List.of(key(STORAGE, 4), key(RAFT, 5), key(ROTATED, 6))),
        AccessFixtures.create(PARENT),
        AccessFixtures.create(CHILD),
        new TokenChange.Use(CHILD.digest(), 6),
        new TokenChange.Renew(CHILD.digest(), 7, 10),
        new TokenChange.Sweep(8, List.of(CHILD.digest())),
        AccessFixtures.revoke("ops"),
        ValueFixtures.allow("app", Level.READ, "x/"),
        AccessFixtures.deny("ops"),
        new PolicyChange.Delete(PolicyName.ownedBy("ops")));
  }

  /** Returns a new store to which the whole log has been applied. */
  public static InMemoryStore store() {
    InMemoryStore store = new InMemoryStore();
    apply(store, LOG);
    return store;
  }

  /** Applies and commits one log entry. */
  public static List<Result> apply(InMemoryStore store, List<Proposal> entry) {
    State state = Features.CATALOG.state(store);
    LogPosition next = new LogPosition(1, state.applied().index() + 1);
    StateMachine machine = new StateMachine(state);
    List<Result> results = machine.apply(next, entry);
    store.commit(machine.pendingWrites());
    return results;
  }

  static Map<Bytes, Bytes> rows(OrderedBytes store) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> rows.put(key, row) == null);
    return rows;
  }

  static Registration writer(DekId key, int epoch) {
    return new Registration(
        key, new NodeId(0xabcd), new LocalEpoch(epoch), new Incarnation(1, epoch));
  }

  private static WrappedKey key(DekId id, long content) {
    return new WrappedKey(id, new WrappedDek(new ByteWriter().u64(content).toBytes()));
  }

  private static Write write(ValueChange... changes) {
    return new Write(5, List.of(changes));
  }

  private static ValueChange put(ValueName name) {
    return new ValueChange.Put(name, Condition.NONE, "text/plain", envelope(STORAGE));
  }

  /** A well-formed envelope. The state machine never decrypts one. */
  public static Bytes envelope(DekId key) {
    return envelope(key, 4);
  }

  static Bytes envelope(DekId key, int plaintextLength) {
    Nonce nonce = new Nonce(new NodeSlot(0), new LocalEpoch(0), 1);
    Bytes withTag = Bytes.wrap(new byte[plaintextLength + 16]);
    return new Envelope(key, new Salt(0, 0), nonce, withTag).bytes();
  }
}
