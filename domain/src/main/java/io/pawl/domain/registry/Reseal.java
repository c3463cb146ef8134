// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.row.Page;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Moves rows of {@link SealedTable}s to the active storage key. It skips any row that has changed
 * since it was read, so it does no harm if it is late or repeated.
 *
 * <pre>
 * 1e reseal     version u8 = 2 | up to 1,000 rows, each: header 30 of the old envelope | ciphertext
 * </pre>
 */
record Reseal(List<Change> changes) implements Command {
  static final int OPCODE = 0x1e;

  /** A header identifies its envelope, because it contains the key id and the nonce. */
  record Change(Bytes oldHeader, Ciphertext next) {
    SealedTable table() {
      return SealedTable.named(next.table);
    }
  }

  Reseal {
    changes = List.copyOf(changes);
    checkArgument(changes.size() <= Page.MAX_ITEMS, "A batch must not exceed a page of rows.");
  }

  static EnvelopeOwner.Batch batchOf(SealedTable table, List<Ciphertext> rows) {
    return reseal -> {
      List<Change> changes = new ArrayList<>();
      for (Ciphertext old : rows) {
        Bytes header = old.envelope.prefix(Envelope.HEADER_LENGTH);
        reseal
            .apply(table.bind(old.key(), old.envelope))
            .map(envelope -> new Change(header, new Ciphertext(old.table, old.key(), envelope)))
            .ifPresent(changes::add);
      }
      return changes.isEmpty() ? Optional.empty() : Optional.of(new Reseal(changes));
    };
  }

  @Override
  public StoredResult decide(Transaction tx) {
    for (Change change : changes) {
      Ciphertext next = change.next();
      SealedTable table = change.table();
      table
          .find(tx, next.key())
          .filter(stored -> stored.envelope().startsWith(change.oldHeader()))
          .ifPresent(unchanged -> table.put(tx, next));
    }
    return tx.done();
  }

  @Override
  public ClusterVersion since() {
    return ClusterVersion.V4;
  }

  @Override
  public List<BoundEnvelope> envelopes() {
    return changes.stream()
        .map(it -> it.table().bind(it.next().key(), it.next().envelope))
        .toList();
  }

  @Override
  public void writeTo(ByteWriter out) {
    CommandHeader.write(out, OPCODE);
    changes.forEach(change -> change.next().writeTo(out.bytes(change.oldHeader())));
  }

  static Reseal read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    return new Reseal(
        in.listToEnd(
            each ->
                new Change(each.bytes(Envelope.HEADER_LENGTH, "header"), Ciphertext.read(each))));
  }
}
