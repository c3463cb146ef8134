// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.EnvelopeOwner;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/** Declares the notebook's command and tables, and tells the key ring which keys its notes need. */
final class NoteSlice implements Slice, EnvelopeOwner {
  @Override
  public void declare(Schema schema) {
    schema.command(PutNote.OPCODE, PutNote::read);
    schema.tables(NoteTable.tables());
  }

  @Override
  public long envelopesUnder(State state, DekId key) {
    return NoteTable.countUnder(state, key);
  }

  @Override
  public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return NoteTable.noteIn(key, row).map(Note::content);
  }
}
