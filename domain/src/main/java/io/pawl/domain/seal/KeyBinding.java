// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/// Binds a wrapped key to its cluster, id and purpose. Unwrapping fails if any of them differs.
///
/// ```
/// "pawl.kek.v1" 11 | cluster_id 16 | dek_id u32 | purpose u8
/// ```
public record KeyBinding(ClusterId cluster, DekId id, Purpose purpose) implements OpaqueBinding {
  /// For a throwaway key that tests a KEK. No cluster has this id.
  public static final KeyBinding PROBE =
      new KeyBinding(new ClusterId(0, 0), new DekId(1), Purpose.STORAGE);

  private static final Bytes LABEL = Bytes.utf8("pawl.kek.v1");

  /// The binding of a key in a cluster's ring.
  public static KeyBinding of(RingKey key, ClusterId cluster) {
    return new KeyBinding(cluster, key.id(), key.purpose());
  }

  @Override
  public Bytes associatedData() {
    ByteWriter out = new ByteWriter().bytes(LABEL);
    return cluster.writeTo(out).u32(id.value()).u8(purpose.code()).toBytes();
  }
}
