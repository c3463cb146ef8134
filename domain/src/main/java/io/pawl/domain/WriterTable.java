// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeSlot;
import io.pawl.domain.writer.StoredRow;
import io.pawl.domain.writer.StoredRowCodec;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import java.util.List;
import java.util.Optional;

/**
 * The writer registry: one row per key and slot, encoded by {@link StoredRowCodec}. Each key also
 * has a summary, so that listing the keys does not read their writers.
 *
 * <pre>
 * "!writers|" dek_id u32    writers u32 | highest epoch u16
 * </pre>
 */
public final class WriterTable {
  private static final Bytes SUMMARIES = Bytes.utf8("!writers|");

  private final Rows rows;

  /** How many writers have registered under a key, and the highest epoch among them. */
  public record Summary(long writers, int highestEpoch) {
    /** The fewest epochs that any writer has left. */
    public int epochsLeft() {
      return writers == 0 ? LocalEpoch.MAX + 1 : new LocalEpoch(highestEpoch).remaining();
    }
  }

  WriterTable(Rows rows) {
    this.rows = rows;
  }

  public Optional<WriterRow> get(WriterKey key) {
    Bytes encoded = StoredRowCodec.encodeKey(key);
    return rows.get(encoded).map(row -> StoredRowCodec.decode(encoded, row).orElseThrow().row());
  }

  /** Lists the writers that have registered under a key, in slot order. */
  public Page<StoredRow> list(DekId dek, Optional<NodeSlot> after) {
    Bytes prefix = StoredRowCodec.dekPrefix(dek);
    Bytes from =
        after
            .map(slot -> Rows.successor(StoredRowCodec.encodeKey(new WriterKey(dek, slot))))
            .orElse(prefix);
    return rows.page(
        prefix,
        from,
        Page.MAX_ITEMS,
        (slot, row) -> StoredRowCodec.decode(prefix.concat(slot), row).orElseThrow());
  }

  public Summary summary(DekId dek) {
    return rows.get(summaryKey(dek), in -> new Summary(in.u32("writers"), in.u16("epoch")))
        .orElse(new Summary(0, 0));
  }

  void put(WriterKey key, WriterRow row) {
    Summary before = summary(key.dek());
    long writers = before.writers() + (get(key).isPresent() ? 0 : 1);
    int highestEpoch = Math.max(before.highestEpoch(), row.lastEpoch().value());
    rows.put(summaryKey(key.dek()), new ByteWriter().u32(writers).u16(highestEpoch).toBytes());
    rows.put(StoredRowCodec.encodeKey(key), StoredRowCodec.encodeValue(row));
  }

  /** Forgets the writers of a key that no longer exists. The slots must be all of them. */
  void remove(DekId dek, List<NodeSlot> slots) {
    slots.forEach(slot -> rows.remove(StoredRowCodec.encodeKey(new WriterKey(dek, slot))));
    rows.remove(summaryKey(dek));
  }

  private static Bytes summaryKey(DekId dek) {
    return new ByteWriter().bytes(SUMMARIES).u32(dek.value()).toBytes();
  }
}
