// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * The cluster's wrapped keys, in one row that {@link KeyRingCodec} encodes, and their lifecycle.
 *
 * <pre>
 * "!retired|" dek_id u32    u64, the revision that retired the key
 * "!rotation-period"        u64, in milliseconds
 * </pre>
 */
public final class KeyTable {
  private static final Bytes RETIRED = Bytes.utf8("!retired|");
  private static final Bytes ROTATION_PERIOD = Bytes.utf8("!rotation-period");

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
    return get(id).isPresent() || isRetired(id) || new TransitTable(rows).hasId(id);
  }

  public boolean isRetired(DekId id) {
    return rows.get(retiredKey(id)).isPresent();
  }

  /** How many versions of values and of transit keys are encrypted under a key. */
  public long ciphertextsUnder(DekId id) {
    return new ValueTable(rows).envelopesUnder(id) + new TransitTable(rows).envelopesUnder(id);
  }

  /** How old an active key may become, in milliseconds. 0 if there is no schedule. */
  public long rotationPeriod() {
    return rows.counter(ROTATION_PERIOD);
  }

  void put(KeyRing ring) {
    rows.put(KeyRingCodec.KEY, KeyRingCodec.encode(ring));
  }

  void putRotationPeriod(long millis) {
    rows.put(ROTATION_PERIOD, Rows.u64(millis));
  }

  void markRetired(DekId id, long revision) {
    rows.put(retiredKey(id), Rows.u64(revision));
  }

  private static Bytes retiredKey(DekId id) {
    return new ByteWriter().bytes(RETIRED).u32(id.value()).toBytes();
  }
}
