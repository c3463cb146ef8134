// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The notes, and how many of them each key encrypts.
 *
 * <pre>
 * "note|" title               title_len u16 | title | envelope_len u32 | envelope
 * "note-count|" dek_id u32    u64
 * </pre>
 */
final class NoteTable {
  private static final Bytes NOTES = Bytes.utf8("note|");
  private static final Bytes COUNTS = Bytes.utf8("note-count|");

  private NoteTable() {}

  static List<Table> tables() {
    return List.of(Table.of(NOTES, Note::read), Table.ofNumbers(COUNTS));
  }

  static Optional<Note> get(State state, String title) {
    return state.get(noteKey(title), Note::read);
  }

  static long countUnder(State state, DekId key) {
    return state.counter(countKey(key));
  }

  /** Returns empty for a row of any other table. */
  static Optional<Note> noteIn(Bytes key, Bytes row) {
    return key.startsWith(NOTES) ? Optional.of(Rows.parse(row, Note::read)) : Optional.empty();
  }

  static void put(Transaction tx, Note note) {
    get(tx, note.title()).ifPresent(old -> remove(tx, old));
    tx.put(noteKey(note.title()), note.writeTo(new ByteWriter()).toBytes());
    tx.add(countKey(note.content().key()), 1);
  }

  static void remove(Transaction tx, Note note) {
    tx.remove(noteKey(note.title()));
    tx.add(countKey(note.content().key()), -1);
  }

  private static Bytes noteKey(String title) {
    return NOTES.concat(Bytes.utf8(title));
  }

  private static Bytes countKey(DekId key) {
    return new ByteWriter().bytes(COUNTS).u32(key.value()).toBytes();
  }
}
