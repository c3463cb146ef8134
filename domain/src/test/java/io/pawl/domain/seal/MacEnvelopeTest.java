// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.CLUSTER;
import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.keystore;
import static io.pawl.domain.seal.SealFixtures.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import org.junit.jupiter.api.Test;

class MacEnvelopeTest {
  private static final Bytes CONTENT = Bytes.utf8("content");
  private static final byte[] CONTEXT = {1, 2};

  private final Keystore keys = keystore(CLUSTER, DEK, secret(1));
  private final Bytes encoded = MacEnvelope.of(keys, DEK, CONTENT, CONTEXT).bytes();

  @Test
  void an_unmodified_envelope_yields_its_content() {
    assertThat(open(encoded, keys, CONTEXT)).isEqualTo(CONTENT);
  }

  @Test
  void every_flipped_bit_and_every_truncation_is_rejected() {
    for (int bit = 0; bit < encoded.length() * Byte.SIZE; bit++) {
      byte[] flipped = encoded.toArray();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertRejected(Bytes.wrap(flipped), keys, CONTEXT);
      assertRejected(encoded.prefix(bit / Byte.SIZE), keys, CONTEXT);
    }
  }

  @Test
  void the_tag_is_bound_to_the_key_the_cluster_and_the_context() {
    assertRejected(encoded, keystore(CLUSTER, DEK, secret(2)), CONTEXT);
    assertRejected(encoded, keystore(new ClusterId(3, 4), DEK, secret(1)), CONTEXT);
    assertRejected(encoded, keys, new byte[] {1, 3});
  }

  @Test
  void bytes_cannot_move_from_the_context_into_the_content() {
    Bytes tag = MacEnvelope.decode(encoded).orElseThrow().tag();

    assertRejected(
        new MacEnvelope(DEK, tag, Bytes.ofHex("02").concat(CONTENT)).bytes(), keys, new byte[] {1});
  }

  private static Bytes open(Bytes bytes, Keystore keys, byte[] context) {
    MacEnvelope envelope = MacEnvelope.decode(bytes).orElseThrow();
    envelope.verify(keys, context);
    return envelope.content();
  }

  private static void assertRejected(Bytes bytes, Keystore keys, byte[] context) {
    assertThatThrownBy(() -> open(bytes, keys, context)).isInstanceOf(Fault.class);
  }
}
