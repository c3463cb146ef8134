// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.state;

import io.pawl.app.Features;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Commands for the rules of the core that no feature reaches, or only with a huge log. The {@link
 * GoldenHistories} contain them, so they are frozen too.
 */
final class GoldenApplication implements Feature {
  static final SealedTable NOTES = SealedTable.named("notes");

  private static final Bytes FILLER = Bytes.utf8("filler|");

  /** The slices of this release, and those of the application. */
  static final Catalog CATALOG = catalog();

  private static Catalog catalog() {
    List<Slice> release = Features.CATALOG.slices().implementing(Slice.class);
    // Every catalog adds the first slice, which is the state machine's own.
    return new Catalog(
            Stream.concat(
                    release.stream().skip(1), Stream.of(NOTES, new GoldenApplication().slice()))
                .toList())
        .withApplicationVersion(1);
  }

  @Override
  public Slice slice() {
    return schema -> {
      schema.tables(List.of(Table.index(FILLER)));
      schema.command(Put.OPCODE, in -> new Put(in.string("table"), Ciphertext.read(in)));
      schema.command(
          Fill.OPCODE,
          in -> new Fill(in.u8("rows"), in.u16("key_bytes"), (int) in.u32("row_bytes")));
      schema.command(ListWriters.OPCODE, in -> new ListWriters(new DekId(in.u32("dek_id"))));
    };
  }

  @Override
  public void install(Host host) {}

  record Put(String table, Ciphertext ciphertext) implements Command {
    static final int OPCODE = 0x80;

    @Override
    public StoredResult decide(Transaction tx) {
      SealedTable.named(table).put(tx, ciphertext);
      return tx.done();
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.ofApplication(1);
    }

    @Override
    public void writeTo(ByteWriter out) {
      ciphertext.writeTo(out.u8(OPCODE).string(table));
    }
  }

  /** Writes rows of zeros. */
  record Fill(int rows, int keyBytes, int rowBytes) implements Command {
    static final int OPCODE = 0x81;

    @Override
    public StoredResult decide(Transaction tx) {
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
    public StoredResult decide(Transaction tx) {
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
