// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;

/**
 * The secret of one version of a transit key, encrypted under a storage key.
 *
 * @param id under which writers register their epochs. It is not in the key ring
 * @param createdAt in Unix milliseconds, by the clock of the member that generated it
 */
public record KeyMaterial(DekId id, long createdAt, Bytes envelope) {
  public static final int ENVELOPE_LENGTH = Envelope.lengthOf(SecretBytes.LENGTH);

  public KeyMaterial {
    checkArgument(createdAt >= 0, "Negative creation time.");
    checkArgument(
        envelope.length() == ENVELOPE_LENGTH && Envelope.key(envelope) instanceof Decoded.Value,
        "Not the envelope of a key.");
  }

  /** The context of the envelope. No value has the same one, because its name contains no NUL. */
  public static byte[] context(TransitName name, DekId id) {
    return new ByteWriter().bytes(name.toBytes()).u8(0).u32(id.value()).toBytes().toArray();
  }

  /** Pairs the envelope with its context. */
  public BoundEnvelope boundTo(TransitName name) {
    return new BoundEnvelope(
        "transit key " + name.value(), envelope, Bytes.wrap(context(name, id)));
  }

  /** The key that the envelope is encrypted under. */
  public DekId storageKey() {
    return Envelope.key(envelope).orElseThrow();
  }
}
