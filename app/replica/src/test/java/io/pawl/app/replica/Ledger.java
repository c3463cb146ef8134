// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.app.replica.database.Database;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An application on the core: encrypted entries, and a count of the writes that took effect. */
public final class Ledger {
  public static final SealedTable ENTRIES = SealedTable.named("entry");
  public static final Bytes WRITES = Bytes.utf8("writes");
  public static final Slice SLICE =
      schema -> {
        schema.command(0x80, in -> new Put(Ciphertext.read(in)));
        schema.tables(List.of(Table.ofNumbers(WRITES)));
      };
  public static final Catalog CATALOG = catalogWith(schema -> {});

  /** The next release, which adds {@link Remove}. */
  public static final Catalog NEXT_CATALOG =
      catalogWith(schema -> schema.command(0x81, in -> new Remove(in.blob("key"))))
          .withApplicationVersion(1);

  private Ledger() {}

  public static Catalog catalogWith(Slice more) {
    return new Catalog(List.of(new RegistrySlice(), ENTRIES, SLICE, more));
  }

  public static CompletableFuture<Result.Done> put(Database database, String key, String value) {
    return database.write(
        cipher -> new Put(cipher.encrypt(ENTRIES, Bytes.utf8(key), Bytes.utf8(value))));
  }

  public static CompletableFuture<Optional<String>> get(Database database, String key) {
    return database.read(view -> view.get(ENTRIES, Bytes.utf8(key)).map(Rows::string));
  }

  public record Put(Ciphertext entry) implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      ENTRIES.put(tx, entry);
      tx.add(WRITES, 1);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      entry.writeTo(out.u8(0x80));
    }
  }

  public record Remove(Bytes key) implements Command {
    @Override
    public StoredResult decide(Transaction tx) {
      ENTRIES.remove(tx, key);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(0x81).blob(key);
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.ofApplication(1);
    }
  }
}
