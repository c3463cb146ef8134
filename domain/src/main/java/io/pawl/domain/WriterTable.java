// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.StoredRow;
import io.pawl.domain.writer.StoredRowCodec;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import java.util.List;
import java.util.Optional;

/** The writer registry: one row per key and slot, encoded by {@link StoredRowCodec}. */
public final class WriterTable {
  private final Rows rows;

  WriterTable(Rows rows) {
    this.rows = rows;
  }

  public Optional<WriterRow> get(WriterKey key) {
    Bytes encoded = StoredRowCodec.encodeKey(key);
    return rows.get(encoded).map(row -> StoredRowCodec.decode(encoded, row).orElseThrow().row());
  }

  /** All writers that have registered under a key, in slot order. */
  public List<StoredRow> list(DekId dek) {
    Bytes prefix = StoredRowCodec.dekPrefix(dek);
    return rows.list(
        prefix, (slot, row) -> StoredRowCodec.decode(prefix.concat(slot), row).orElseThrow());
  }

  void put(WriterKey key, WriterRow row) {
    rows.put(StoredRowCodec.encodeKey(key), StoredRowCodec.encodeValue(row));
  }
}
