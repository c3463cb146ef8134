// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * Binds a wrapped DEK to its cluster, id and purpose. Unwrapping fails if any of them differs.
 *
 * <pre>
 * "pawl.kek.v1" 11 | cluster_id 16 | dek_id u32 | purpose u8
 * </pre>
 */
public record KeyBinding(ClusterId cluster, DekId id, Purpose purpose) {
  private static final Bytes LABEL =
      Bytes.copyOf("pawl.kek.v1".getBytes(StandardCharsets.US_ASCII));

  /** The associated data for wrapping the key. */
  public Bytes associatedData() {
    return new ByteWriter()
        .bytes(LABEL)
        .u64(cluster.high())
        .u64(cluster.low())
        .u32(id.value())
        .u8(purpose.code())
        .toBytes();
  }
}
