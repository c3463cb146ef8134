// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.RingKey;
import java.util.Optional;

/** The cluster's wrapped keys: a single row, encoded by {@link KeyRingCodec}. */
public final class KeyTable {
  private final Rows rows;

  KeyTable(Rows rows) {
    this.rows = rows;
  }

  /** The key ring, or empty before the bootstrap. */
  public Optional<KeyRing> ring() {
    return rows.get(KeyRingCodec.KEY).map(row -> KeyRingCodec.decode(row).orElseThrow());
  }

  /** Looks up a key, whether or not it is active. */
  public Optional<RingKey> get(DekId id) {
    return ring().flatMap(ring -> ring.find(id));
  }

  /** The key that encrypts new values. Cheaper than {@link #ring}, which decodes every key. */
  public Optional<DekId> activeStorageKey() {
    return rows.get(KeyRingCodec.KEY).map(KeyRingCodec::activeStorage);
  }

  /** Whether a new key, in the ring or of a transit mount, must not have this id. */
  public boolean isTaken(DekId id) {
    return get(id).isPresent() || new TransitTable(rows).hasId(id);
  }

  void put(KeyRing ring) {
    rows.put(KeyRingCodec.KEY, KeyRingCodec.encode(ring));
  }
}
