// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.state;

import io.pawl.domain.commit.SealedRows;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.keyring.KeyTable;
import io.pawl.domain.log.Refusal;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Gate;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.reencryption.EnvelopeCounts;
import io.pawl.domain.reencryption.EnvelopeOwner;
import io.pawl.domain.refusal.RefusalCode;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stands in for an application on Pawl 3.0, whose commands no current node applies. One history of
 * cluster version 4 has such commands between those that pin the write limits and the expiry of
 * results.
 */
final class Version4Notes implements Slice, Gate, EnvelopeOwner {
  private static final String TABLE = "notes";
  private static final EnvelopeCounts COUNTS =
      new EnvelopeCounts(Bytes.utf8("!sealed-count:notes|"));
  private static final RefusalCode WRONG_TABLE =
      () -> new RefusalCode.Format(RefusalCode.code(135), CoreError.INPUT_MALFORMED, "");

  @Override
  public void declare(Schema schema) {
    schema.refusals(WRONG_TABLE);
    schema.command(0x80, in -> new Put(in.string("table"), Note.read(in)));
    schema.command(
        0x1e,
        in ->
            new Reseal(
                CommandHeader.requireCurrentFormat(in)
                    .listToEnd(
                        each ->
                            Map.entry(
                                each.bytes(Envelope.HEADER_LENGTH, "header"), Note.read(each)))));
  }

  /** A put needs application version 1. Such a refusal is not stored, so any code will do. */
  @Override
  public Optional<Refusal> refusal(State state, Command command) {
    boolean isEarly =
        command instanceof Put
            && !state.get(State.CLUSTER_VERSION).equals(Optional.of(Bytes.ofHex("0104")));
    return isEarly ? Optional.of(Refusal.of(WRONG_TABLE)) : Optional.empty();
  }

  private record Note(String table, Bytes key, Bytes envelope) {
    static Note read(ByteReader in) {
      return new Note(in.string("table"), in.blob("key"), in.blob("envelope"));
    }

    void writeTo(ByteWriter out) {
      out.string(table).blob(key).blob(envelope);
    }

    Bytes storedKey() {
      return SealedRows.prefixOf(table).concat(key);
    }

    void store(CommandTransaction tx) {
      DekId storageKey = Envelope.key(envelope).orElseThrow();
      KeyTable.refusalUnlessActive(tx, storageKey).ifPresent(tx::refuse);
      Optional<Bytes> old = tx.get(storedKey());
      tx.put(storedKey(), envelope);
      old.ifPresent(it -> COUNTS.add(tx, Envelope.key(it).orElseThrow(), -1));
      COUNTS.add(tx, storageKey, 1);
    }
  }

  private record Put(String table, Note note) implements Command {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      note.store(tx);
      return table.equals(TABLE) ? tx.done() : Refusal.of(WRONG_TABLE);
    }

    @Override
    public void writeTo(ByteWriter out) {
      note.writeTo(out.u8(0x80).string(table));
    }
  }

  private record Reseal(List<Map.Entry<Bytes, Note>> byOldHeader) implements Command {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (Map.Entry<Bytes, Note> change : byOldHeader) {
        if (tx.get(change.getValue().storedKey()).orElseThrow().startsWith(change.getKey())) {
          change.getValue().store(tx);
        }
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, 0x1e);
      byOldHeader.forEach(change -> change.getValue().writeTo(out.bytes(change.getKey())));
    }
  }

  @Override
  public long envelopesUnder(State state, DekId key) {
    return COUNTS.under(state, key);
  }

  @Override
  public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return Optional.empty();
  }

  @Override
  public Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now) {
    return Stream.empty();
  }

  @Override
  public Bytes reencrypt(
      Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal) {
    return row;
  }

  @Override
  public void envelopeRestored(CommandTransaction tx, DekId key) {}
}
