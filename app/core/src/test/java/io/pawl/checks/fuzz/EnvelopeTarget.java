// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// Envelopes. One that decodes must encode to the same bytes, and only the original decrypts.
final class EnvelopeTarget implements FuzzTarget {
  private static final DekId KEY = new DekId(1);
  private static final byte[] CONTEXT = {};

  private final Keystore keys = new Keystore(TestStates.CLUSTER);
  private final Bytes original;

  EnvelopeTarget() {
    keys.add(
        new KeyBinding(TestStates.CLUSTER, KEY, Purpose.STORAGE),
        SecretBytes.copyOf(new byte[SecretBytes.LENGTH], SecretAccess.granted()));
    NonceSequence nonces =
        new Receipts(TestStates.CLUSTER).redeem(KeyFixtures.registration(KEY, 0), 1);
    // A fixed seed gives every run the same original, so that a finding can be reproduced.
    Sealer sealer = new Sealer(keys, nonces, new Random(1)::nextBytes);
    original = Bytes.wrap(sealer.seal(new byte[8], CONTEXT));
  }

  @Override
  public List<Bytes> seeds() {
    return List.of(original);
  }

  @Override
  public void test(Bytes input) {
    Optional<Envelope> envelope = Errors.unlessRejected(Envelope.decode(input));
    envelope.ifPresent(decoded -> assertThat(decoded.bytes()).isEqualTo(input));
    assertThat(Errors.unlessRejected(Envelope.key(input))).isEqualTo(envelope.map(Envelope::dek));

    Optional<byte[]> plaintext = Errors.unlessRejected(() -> new Opener(keys).open(input, CONTEXT));
    assertThat(plaintext.isPresent()).isEqualTo(input.equals(original));
  }
}
