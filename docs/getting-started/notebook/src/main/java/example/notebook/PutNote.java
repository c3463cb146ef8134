// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;
import java.util.Optional;

/** Creates or replaces a note, which must be encrypted under the active storage key. */
record PutNote(Note note) implements Command {
  static final int OPCODE = 0x80;

  @Override
  public StoredResult decide(Transaction tx) {
    Optional<StoredResult> refusal = KeyTable.refusalUnlessActive(tx, note.content().key());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    NoteTable.put(tx, note);
    return tx.done();
  }

  @Override
  public List<BoundEnvelope> envelopes() {
    return List.of(note.content());
  }

  @Override
  public void writeTo(ByteWriter out) {
    note.writeTo(out.u8(OPCODE));
  }

  static PutNote read(ByteReader in) {
    return new PutNote(Note.read(in));
  }
}
