// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import java.util.Optional;

/// Writes and reads encrypted notes, on any member.
record Notebook(Database database) {
  static final Table<String, String> NOTES = Table.of("note", Codec.UTF_8, Codec.UTF_8);

  void write(String title, String content) {
    database.run(tx -> tx.put(NOTES, title, content));
  }

  /// Sees every write that any member has acknowledged.
  Optional<String> read(String title) {
    return database.read(view -> view.get(NOTES, title));
  }

  /// Returns false, and changes nothing, unless the note still has the expected content.
  boolean compareAndSet(String title, String expected, String content) {
    return database.transact(tx -> {
      if (!tx.get(NOTES, title).equals(Optional.of(expected))) {
        return false;
      }
      tx.put(NOTES, title, content);
      return true;
    });
  }
}
