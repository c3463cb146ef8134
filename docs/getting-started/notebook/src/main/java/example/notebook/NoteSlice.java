// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.EnvelopeOwner;
import io.pawl.domain.row.Table;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Declares the notebook's command and tables, and tells the key ring which keys its notes need. */
final class NoteSlice implements Slice, EnvelopeOwner {
  @Override
  public Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return Map.of(PutNote.OPCODE, PutNote::read);
  }

  @Override
  public List<Table> tables(Slices all) {
    return NoteTable.tables();
  }

  @Override
  public List<RefusalCode> refusals() {
    return List.of();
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
