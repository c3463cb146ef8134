// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/** Creates or replaces a note. Every member decides this command, and none decrypts the note. */
record PutNote(Ciphertext note) implements Command {
  static final int OPCODE = 0x80;

  @Override
  public StoredResult decide(Transaction tx) {
    Notebook.NOTES.put(tx, note);
    return tx.done();
  }

  @Override
  public void writeTo(ByteWriter out) {
    note.writeTo(out.u8(OPCODE));
  }

  static PutNote read(ByteReader in) {
    return new PutNote(Ciphertext.read(in));
  }
}
