// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.commit.Confidential;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogCipher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// Proposals, as a leader admits them. Any peer can send them, so a refusal must never look like
/// damage, and a commit or a claim must be admitted only if a member has sealed it for its request.
///
/// The input is read both as an entry and as the plaintext of a sealed command with a valid tag,
/// which a fuzzer could not guess.
final class SealedTarget implements FuzzTarget {
  private static final DekId KEY = new DekId(2);
  private static final RequestId REQUEST = new RequestId(1, 2, 3);

  private final LogCipher leader;
  private final Sealer sealer;

  /// The commits and the claims of the golden histories, by their sealed proposals.
  private final Map<Proposal, Command> originals = new LinkedHashMap<>();

  SealedTarget() {
    // Fixed seeds give every run the same originals, so that a finding can be reproduced.
    Keystore keys = new Keystore(TestStates.CLUSTER);
    keys.add(
        new KeyBinding(TestStates.CLUSTER, KEY, Purpose.RAFT),
        SecretBytes.filledBy(new Random(1)::nextBytes));
    NonceSequence nonces =
        new Receipts(TestStates.CLUSTER).redeem(KeyFixtures.registration(KEY, 0), 1);
    sealer = new Sealer(keys, nonces, new Random(2)::nextBytes);
    Optional<KeyRing> ring = Optional.of(TestStates.newRing(TestStates.KEK, /* storageId= */ 1));
    leader = new RaftCipher(new UnwrappedKeys(TestStates.KEK, keys), () -> ring, id -> false);

    GoldenHistory.allSteps().stream()
        .flatMap(step -> step.accepted().stream())
        .filter(Confidential.class::isInstance)
        .forEach(command -> originals.put(seal(command.encode()), command));
  }

  @Override
  public List<Bytes> seeds() {
    List<Bytes> seeds = new ArrayList<>();
    originals.forEach((original, command) -> {
      assertThat(admit(original)).contains(command);
      seeds.add(command.encode());
      seeds.add(Proposal.encode(List.of(original, new Proposal(REQUEST, command))));
    });
    return seeds;
  }

  @Override
  public void test(Bytes input) {
    Optional<Command> confidential =
        Errors.unlessRejected(Commands.decode(input)).filter(Confidential.class::isInstance);
    assertThat(admit(seal(input))).isEqualTo(confidential);

    for (Proposal proposal : Errors.unlessRejected(Commands.decodeEntry(input)).orElse(List.of())) {
      admit(proposal).ifPresent(opened -> assertAuthentic(proposal, opened));
    }
  }

  private void assertAuthentic(Proposal proposal, Command opened) {
    if (opened instanceof Confidential) {
      assertThat(originals).containsEntry(proposal, opened);
    } else {
      assertThat(opened).isEqualTo(proposal.command());
    }
  }

  /// Returns the opened command, or empty if the leader refuses it.
  private Optional<Command> admit(Proposal proposal) {
    try {
      return Optional.of(leader.admit(proposal).command());
    } catch (Fault refusal) {
      Errors.assertNamed(refusal);
      assertThat(refusal.sentinel()).isIn(CoreError.INPUT_MALFORMED, CoreError.KEY_REPLACED);
      return Optional.empty();
    }
  }

  private Proposal seal(Bytes plaintext) {
    byte[] context = REQUEST.writeTo(new ByteWriter()).toBytes().toArray();
    byte[] envelope = sealer.seal(plaintext.toArray(), context);
    return new Proposal(REQUEST, new SealedCommand(Bytes.wrap(envelope)));
  }
}
