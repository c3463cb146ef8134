// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static io.pawl.core.internal.replica.keys.LoglessMember.newId;
import static io.pawl.core.internal.replica.keys.LoglessMember.sealer;
import static net.jqwik.api.Combinators.combine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import com.google.common.collect.Iterables;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Confidential;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.commit.Write;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;

/// A leader admits no commit or claim but one that a member has sealed for this very request. Any
/// peer can send a forgery, so a refusal must neither count as damage nor cost a call to the KEK.
final class ForgedCommitsProperties {
  private final LoglessMember leader = LoglessMember.bootstrapped();

  @Property(tries = 500)
  void no_forged_commit_is_admitted(@ForAll("forgeries") Proposal forged) {
    int unwraps = leader.kek.unwraps;

    assertThatThrownBy(() -> leader.cipher.admit(forged), "The forgery must be refused.")
        .asInstanceOf(type(Fault.class))
        .extracting(Fault::sentinel)
        .isIn(CoreError.INPUT_MALFORMED, CoreError.KEY_REPLACED);
    assertThat(leader.kek.unwraps).isEqualTo(unwraps);
  }

  @Property
  void a_genuine_command_is_admitted(@ForAll("commands") Confidential command) {
    Proposal sealed = leader.seal(command);

    assertThat(leader.cipher.admit(sealed)).isEqualTo(new Proposal(sealed.id(), command));
  }

  @Provide
  Arbitrary<Confidential> commands() {
    Arbitrary<Bytes> keys = Arbitraries.strings().alpha().ofMaxLength(8).map(RawLedger::storedKey);
    return Arbitraries.oneOf(
        combine(keys, bytes())
            .as(Write::put)
            .list()
            .ofMaxSize(3)
            .map(writes -> new Commit(List.of(), writes, 0)),
        keys.map(key -> Footprint.of(Stream.of(Footprint.rangeOf(key))))
            .map(rows -> new Claim(/* id= */ 1, /* node= */ 1, /* turnMillis= */ 1, rows, rows)));
  }

  @Provide
  Arbitrary<Proposal> forgeries() {
    KeyRing ring = leader.ring();
    Arbitrary<Proposal> genuine = commands().map(leader::seal);
    Arbitrary<Bytes> otherPlaintexts =
        Arbitraries.oneOf(
            bytes(),
            Arbitraries.of(new Noop(), new KeyChange.Retire(ring.activeStorage()))
                .map(Command::encode),
            genuine.map(proposal -> proposal.command().encode()));
    return Arbitraries.oneOf(
        commands().map(LoglessMember::unsealed),
        genuine.flatMap(ForgedCommitsProperties::withFlippedBit),
        genuine.map(proposal -> new Proposal(newId(), proposal.command())),
        sealedBy(sealer(leader.keys.keystore(), ring.activeStorage())),
        sealedBy(sealerOfAnotherCluster(ring.activeRaft())),
        otherPlaintexts.map(this::sealAsCommand));
  }

  /// Flips any bit of the request id or of the command, as long as the proposal still decodes.
  private static Arbitrary<Proposal> withFlippedBit(Proposal genuine) {
    Bytes encoded = Proposal.encode(List.of(genuine));
    return Arbitraries.integers()
        .between(0, Byte.SIZE * encoded.length() - 1)
        .withDistribution(RandomDistribution.uniform())
        .map(bit -> {
          byte[] flipped = encoded.toArray();
          flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
          return Commands.decodeEntry(Bytes.wrap(flipped)).orElse(malformed -> List.of());
        })
        .filter(entry -> entry.size() == 1)
        .map(Iterables::getOnlyElement);
  }

  private Arbitrary<Proposal> sealedBy(Sealer sealer) {
    return commands().map(command -> SealedCommand.seal(newId(), command, sealer));
  }

  /// Its key has the same id and even the same secret, so only the cluster's id differs.
  private Sealer sealerOfAnotherCluster(DekId key) {
    Keystore foreign = new Keystore(new ClusterId(3, 4));
    try (SecretBytes secret = leader.keys.unwrap(leader.ring().find(key).orElseThrow())) {
      foreign.add(new KeyBinding(foreign.cluster(), key, Purpose.RAFT), secret);
    }
    return sealer(foreign, key);
  }

  /// Seals any plaintext under the right key, and for the right request.
  private Proposal sealAsCommand(Bytes plaintext) {
    RequestId id = newId();
    byte[] context = id.writeTo(new ByteWriter()).toBytes().toArray();
    Sealer sealer = sealer(leader.keys.keystore(), leader.ring().activeRaft());
    return new Proposal(
        id, new SealedCommand(Bytes.wrap(sealer.seal(plaintext.toArray(), context))));
  }

  private static Arbitrary<Bytes> bytes() {
    return Arbitraries.bytes().array(byte[].class).ofMaxSize(10).map(Bytes::wrap);
  }
}
