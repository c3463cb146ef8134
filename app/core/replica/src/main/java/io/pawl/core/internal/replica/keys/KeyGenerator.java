// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.keyring.KeyChange.Bootstrap;
import io.pawl.domain.keyring.KeyChange.Rewrap;
import io.pawl.domain.keyring.KeyChange.Rotate;
import io.pawl.domain.keyring.KeyTable;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Prepares the commands that change the key ring. Every method may block on the KEK. */
public record KeyGenerator(
    NodeName self, UnwrappedKeys keys, Entropy entropy, LongSupplier unixMillis) {

  /** The first keys of a cluster. The state may already hold others, from a backup. */
  public Bootstrap bootstrap(State state) {
    return new Bootstrap(
        now(),
        generate(Purpose.STORAGE, state),
        generate(Purpose.RAFT, state),
        List.of(),
        ClusterVersion.SUPPORTED);
  }

  public Rotate rotate(Purpose purpose, State state) {
    WrappedKey key = generate(purpose, state);
    // This epoch is never used: the member registers the next one when it first encrypts.
    Registration proposer =
        new Registration(key.id(), NodeId.of(self), new LocalEpoch(0), entropy.incarnation());
    return new Rotate(now(), Rotate.Kind.ROTATE, purpose, key, proposer);
  }

  /** Rewraps every key with this node's current KEK. Empty if no key needs it. */
  Optional<Rewrap> rewrap(State state) {
    List<RingKey> ring = KeyTable.ring(state).map(KeyRing::keys).orElse(List.of());
    Kek current = keys.kek().all().get(0);
    return ring.stream().allMatch(key -> current.canUnwrap(keys.binding(key), key.wrapped()))
        ? Optional.empty()
        : Optional.of(new Rewrap(now(), ring.stream().map(this::rewrap).toList()));
  }

  private WrappedKey rewrap(RingKey key) {
    try (SecretBytes dek = keys.unwrap(key)) {
      return new WrappedKey(key.id(), keys.kek().wrapAndVerify(keys.binding(key), dek));
    }
  }

  private WrappedKey generate(Purpose purpose, State state) {
    DekId id = unusedId(state, entropy);
    KeyBinding binding = new KeyBinding(keys.keystore().cluster(), id, purpose);
    return new WrappedKey(id, generate(keys.kek(), binding, entropy));
  }

  private static WrappedDek generate(Kek kek, KeyBinding binding, Entropy entropy) {
    try (SecretBytes dek = SecretBytes.filledBy(entropy::fill)) {
      return kek.wrapAndVerify(binding, dek);
    }
  }

  /** Throws a {@link Fault} unless a KEK can wrap and unwrap a throwaway key. */
  public static void check(Kek kek, Entropy entropy) {
    var unused = generate(kek, KeyBinding.ofStoreKey(new ClusterId(0, 0)), entropy);
  }

  /** Picks an unused id at random, so that different clusters rarely have the same key ids. */
  public static DekId unusedId(State state, Entropy entropy) {
    long id;
    do {
      id = Integer.toUnsignedLong(entropy.nextBytes(Integer.BYTES).getInt());
    } while (DekId.isReserved(id) || KeyTable.isTaken(state, new DekId(id)));
    return new DekId(id);
  }

  private CreatedAt.Recorded now() {
    return new CreatedAt.Recorded(unixMillis.getAsLong());
  }
}
