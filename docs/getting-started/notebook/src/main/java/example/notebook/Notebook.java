// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.app.replica.database.Database;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Writes and reads encrypted notes, on any member. */
record Notebook(Database database) {
  static final SealedTable NOTES = SealedTable.named("note");
  static final Slice COMMANDS = schema -> schema.command(PutNote.OPCODE, PutNote::read);
  static final Catalog CATALOG = new Catalog(List.of(new RegistrySlice(), NOTES, COMMANDS));

  CompletableFuture<?> write(String title, String content) {
    return database.write(
        cipher -> new PutNote(cipher.encrypt(NOTES, Bytes.utf8(title), Bytes.utf8(content))));
  }

  /** Sees every write that any member has acknowledged. */
  CompletableFuture<Optional<String>> read(String title) {
    return database.read(view -> view.get(NOTES, Bytes.utf8(title)).flatMap(Bytes::decodeUtf8));
  }
}
