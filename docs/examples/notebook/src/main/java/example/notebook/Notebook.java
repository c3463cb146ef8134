// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Writes and reads encrypted notes, on any member. */
record Notebook(Database database) {
  static final Table<String, String> NOTES = Table.of("note", Codec.UTF_8, Codec.UTF_8);

  static final class NoteChanged extends Exception {}

  CompletableFuture<Void> write(String title, String content) {
    return database.run(tx -> tx.put(NOTES, title, content));
  }

  /** Sees every write that any member has acknowledged. */
  CompletableFuture<Optional<String>> read(String title) {
    return database.read(view -> view.get(NOTES, title));
  }

  /** Fails with {@link NoteChanged} unless the note still has the expected content. */
  CompletableFuture<Void> compareAndSet(String title, String expected, String content) {
    return database.run(tx -> {
      tx.get(NOTES, title).filter(expected::equals).orElseThrow(NoteChanged::new);
      tx.put(NOTES, title, content);
    });
  }
}
