// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Commands for the rules of the core that no feature reaches, or only with a huge log. The {@link
 * GoldenHistories} contain them, so they are frozen too.
 */
final class GoldenApplication implements Feature {
  private static final Bytes FILLER = Bytes.utf8("filler|");

  /** The slices of this release, and those that only the histories use. */
  static final Catalog CATALOG =
      Features.CATALOG.with(new GoldenApplication().slice()).with(new CommitSlice());

  @Override
  public Slice slice() {
    return schema -> {
      schema.tables(List.of(TableSpec.index(FILLER)));
      schema.command(
          Fill.OPCODE,
          in -> new Fill(in.u8("rows"), in.u16("key_bytes"), (int) in.u32("row_bytes")));
      schema.command(ListWriters.OPCODE, in -> new ListWriters(new DekId(in.u32("dek_id"))));
    };
  }

  @Override
  public void install(Host host) {}

  /** Writes rows of zeros. */
  record Fill(int rows, int keyBytes, int rowBytes) implements Command {
    static final int OPCODE = 0x81;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Bytes prefix = FILLER.concat(Bytes.wrap(new byte[keyBytes - FILLER.length() - Long.BYTES]));
      Bytes row = Bytes.wrap(new byte[rowBytes]);
      for (int i = 0; i < rows; i++) {
        tx.put(prefix.concat(Rows.u64(i)), row);
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE).u8(rows).u16(keyBytes).u32(rowBytes);
    }
  }

  /**
   * Lists so many writers for a transit version that removing two such versions fills a step of a
   * restore. Registering them would take much longer.
   */
  record ListWriters(DekId version) implements Command {
    static final int OPCODE = 0x82;

    private static final int WRITERS = 50_000;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Bytes key = new ByteWriter().bytes(Bytes.utf8("!transit-id|")).u32(version.value()).toBytes();
      ByteWriter row = new ByteWriter().bytes(tx.get(key).orElseThrow());
      IntStream.range(0, WRITERS).forEach(row::u16);
      tx.put(key, row.toBytes());
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE).u32(version.value());
    }
  }
}
