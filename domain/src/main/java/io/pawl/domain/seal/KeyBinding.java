// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * Binds a wrapped key to its cluster, id and purpose. Unwrapping fails if any of them differs.
 *
 * <pre>
 * "pawl.kek.v1" 11 | cluster_id 16 | dek_id u32 | purpose u8
 * </pre>
 *
 * @param label separates the keys of the key ring from all others
 */
public record KeyBinding(String label, ClusterId cluster, DekId id, Purpose purpose)
    implements OpaqueBinding {

  /** The binding of a key in the key ring. */
  public KeyBinding(ClusterId cluster, DekId id, Purpose purpose) {
    this("pawl.kek.v1", cluster, id, purpose);
  }

  /** The binding of a key in a cluster's ring. */
  public static KeyBinding of(RingKey key, ClusterId cluster) {
    return new KeyBinding(cluster, key.id(), key.purpose());
  }

  /** The binding of the key that encrypts a member's store, which is not in the key ring. */
  public static KeyBinding ofStoreKey(ClusterId cluster) {
    return new KeyBinding("pawl.row.v1", cluster, new DekId(1), Purpose.STORAGE);
  }

  @Override
  public Bytes associatedData() {
    ByteWriter out = new ByteWriter().bytes(Bytes.utf8(label));
    return cluster.writeTo(out).u32(id.value()).u8(purpose.code()).toBytes();
  }
}
