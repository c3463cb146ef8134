// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.DekId;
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

/** Envelopes. One that decodes must encode to the same bytes, and only the original decrypts. */
final class EnvelopeTarget implements FuzzTarget {
  private static final DekId KEY = new DekId(1);
  private static final byte[] CONTEXT = {};

  private final Keystore keys = new Keystore(Samples.CLUSTER);
  private final Bytes original;

  EnvelopeTarget() {
    keys.add(
        new KeyBinding(Samples.CLUSTER, KEY, Purpose.STORAGE),
        SecretBytes.copyOf(new byte[SecretBytes.LENGTH], SecretAccess.granted()));
    NonceSequence nonces = new Receipts(Samples.CLUSTER).redeem(Samples.writer(KEY, 0), 1);
    original = Bytes.wrap(new Sealer(keys, nonces, new FixedEntropy()).seal(new byte[8], CONTEXT));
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

    Optional<byte[]> plaintext =
        Errors.unlessRejected(() -> new Opener(keys).open(input.toArray(), CONTEXT));
    assertThat(plaintext.isPresent()).isEqualTo(input.equals(original));
  }
}
