// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.SealFixtures;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.util.HexFormat;

/// Checks the vectors for nonces, wrapped keys and envelopes.
final class SealVectors {
  private static final ClusterId CLUSTER =
      new ClusterId(
          Vector.hexLong(Vector.V2.text("cluster_id"), 0),
          Vector.hexLong(Vector.V2.text("cluster_id"), 16));

  private SealVectors() {}

  static void nonce(Vector vector) {
    Nonce nonce =
        new Nonce(
            new NodeSlot((int) vector.number("node_id16")),
            vector.epoch("local_epoch"),
            vector.number("write_count"));

    assertThat(nonce.bytes()).isEqualTo(vector.bytes("nonce"));
  }

  static void wrappedDek(Vector vector) {
    SecretBytes kek = secret(Vector.V2, "kek");
    SecretBytes dek = secret(vector, "dek");
    KeyBinding binding = new KeyBinding(CLUSTER, vector.dek("dek_id"), vector.purpose());
    WrappedDek wrapped = new WrappedDek(vector.bytes("wrapped"));

    assertThat(KeyWrap.wrap(kek, binding, dek, wrapped.bytes().prefix(12))).isEqualTo(wrapped);
    assertThat(KeyWrap.unwrap(kek, binding, wrapped)).get().matches(dek::isSameAs, "is the DEK");
  }

  static void sealedValue(Vector vector) {
    byte[] plaintext = vector.bytes("plaintext").toArray();
    byte[] context = vector.bytes("context").toArray();
    DekId dek = vector.dek("dek_id");
    Keystore keys = new Keystore(CLUSTER);
    keys.add(new KeyBinding(CLUSTER, dek, vector.purpose()), secret(vector, "dek"));

    byte[] envelope =
        SealFixtures.sealWith(
            keys, dek, vector.bytes("salt"), vector.bytes("nonce"), plaintext, context);

    assertThat(Bytes.copyOf(envelope)).isEqualTo(vector.bytes("envelope"));
    assertThat(new Opener(keys).open(Bytes.wrap(envelope), context)).isEqualTo(plaintext);
  }

  /// No release has written envelopes without a salt, so they must be rejected.
  static void withoutSalt(Vector vector) {
    VectorsTest.assertMalformed(
        Envelope.decode(vector.bytes("envelope")), CoreError.ENVELOPE_MALFORMED);
  }

  private static SecretBytes secret(Vector vector, String field) {
    return SecretBytes.copyOf(HexFormat.of().parseHex(vector.text(field)), SecretAccess.granted());
  }
}
