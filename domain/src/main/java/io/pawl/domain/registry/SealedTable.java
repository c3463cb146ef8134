// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.CoreRefusal;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.Refusal;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.row.Page;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.Table;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A table of encrypted values. Listing it in the catalog is all that it takes to have them counted
 * before a key is retired, and re-encrypted after a rotation. Its keys are {@linkplain
 * Table#withSecretKeys secret}.
 *
 * <pre>
 * "!sealed:" name "|" key                 an envelope, whose context is this whole key
 * "!sealed-count:" name "|" dek_id u32    u64, the number of envelopes under a storage key
 * </pre>
 */
public record SealedTable(String name) implements Slice, EnvelopeOwner {

  private static final Bytes ROWS = Bytes.utf8("!sealed:");

  public SealedTable {
    Ciphertext.checkTableName(name);
  }

  /** The name is stored with every row, so it can never change. */
  public static SealedTable named(String name) {
    return new SealedTable(name);
  }

  /**
   * Stores a ciphertext under its key. If it was encrypted for another table, or under a storage
   * key that is no longer active, the whole command is {@linkplain Transaction#refuse refused}.
   *
   * @throws Fault {@code TABLE_UNKNOWN} if it is for a table that only the proposer's catalog has.
   *     A refusal would make the members diverge
   */
  public void put(Transaction tx, Ciphertext ciphertext) {
    requireListed(named(ciphertext.table).prefix(), tx.slices());
    KeyTable.refusalUnlessActive(tx, ciphertext.storageKey).ifPresent(tx::refuse);
    if (!name.equals(ciphertext.table)) {
      tx.refuse(Refusal.of(CoreRefusal.WRONG_TABLE));
    }
    // Write even if refused, because the rest of the command may rely on the row.
    remove(tx, ciphertext.key());
    tx.put(rowKey(ciphertext.key()), ciphertext.envelope);
    counts().add(tx, ciphertext.storageKey, 1);
  }

  /** Removes a row, if it exists. */
  public void remove(Transaction tx, Bytes key) {
    Optional<BoundEnvelope> old = find(tx, key);
    if (old.isPresent()) {
      tx.remove(rowKey(key));
      counts().add(tx, old.get().key(), -1);
    }
  }

  public boolean contains(State state, Bytes key) {
    return find(state, key).isPresent();
  }

  /** Lists keys in order. This scans, so a command must not use it. */
  public Page<Bytes> keys(State state, Optional<Bytes> after) {
    checkListedIn(state);
    return page(state, after, (key, row) -> key);
  }

  /**
   * Encrypts a value for a row.
   *
   * @throws IllegalArgumentException if the catalog lacks this table, or an argument is too large
   */
  public Ciphertext seal(State state, Sealer sealer, Bytes key, Bytes plaintext) {
    checkListedIn(state);
    Ciphertext.checkSizes(key, plaintext.length());
    byte[] envelope = sealer.seal(plaintext.toArray(), rowKey(key).toArray());
    return new Ciphertext(name, key, Bytes.wrap(envelope));
  }

  /**
   * Reads a row for decryption.
   *
   * @throws IllegalArgumentException if the catalog lacks this table, or the key is too large
   */
  public Optional<BoundEnvelope> envelope(State state, Bytes key) {
    checkListedIn(state);
    Ciphertext.checkSizes(key, 0);
    return find(state, key);
  }

  @Override
  public void declare(Schema schema) {
    schema.tables(List.of(new Table(prefix(), this::bind).withSecretKeys(), counts().table()));
    // The first table declares the command that all of them share.
    if (schema.slices().implementing(SealedTable.class).indexOf(this) == 0) {
      schema.command(Reseal.OPCODE, Reseal::read);
    }
  }

  @Override
  public long envelopesUnder(State state, DekId key) {
    return counts().under(state, key);
  }

  @Override
  public Optional<BoundEnvelope> envelopeIn(Bytes key, Bytes row) {
    return key.startsWith(prefix())
        ? Optional.of(bind(key.suffix(prefix().length()), row))
        : Optional.empty();
  }

  @Override
  public Stream<Batch> outdated(State state, Predicate<DekId> isOld, long now) {
    return Page.<Ciphertext>all(
            last ->
                page(
                    state, last.map(Ciphertext::key), (key, row) -> new Ciphertext(name, key, row)))
        .map(page -> page.stream().filter(row -> isOld.test(row.storageKey)).toList())
        .filter(rows -> !rows.isEmpty())
        .map(rows -> Reseal.batchOf(this, rows));
  }

  @Override
  public Bytes reencrypt(
      Bytes key, Bytes row, DekId target, Function<BoundEnvelope, Bytes> reseal) {
    return envelopeIn(key, row).map(reseal).orElse(row);
  }

  @Override
  public void envelopeRestored(Transaction tx, DekId key) {
    counts().add(tx, key, 1);
  }

  Optional<BoundEnvelope> find(State state, Bytes key) {
    return state.get(rowKey(key)).map(row -> bind(key, row));
  }

  /** The description is logged, so it omits the key. */
  BoundEnvelope bind(Bytes key, Bytes envelope) {
    return new BoundEnvelope("a row of table " + name, envelope, rowKey(key));
  }

  /**
   * Rejects a row of a sealed table that the catalog lacks. It would not be counted, so retiring
   * its storage key would destroy it.
   */
  public static void requireListed(Bytes rowKey, Slices slices) {
    if (rowKey.startsWith(ROWS) && slices.tableOf(rowKey).isEmpty()) {
      String rest = new String(rowKey.suffix(ROWS.length()).toArray(), UTF_8);
      throw CoreError.TABLE_UNKNOWN.fault(
          "The catalog lacks table %s.", rest.substring(0, rest.indexOf('|')));
    }
  }

  private void checkListedIn(State state) {
    checkArgument(
        state.slices().implementing(SealedTable.class).contains(this),
        "Table %s is unknown. List it in the catalog.",
        name);
  }

  private <T> Page<T> page(
      State state, Optional<Bytes> after, BiFunction<Bytes, Bytes, T> decoder) {
    Bytes from = rowKey(after.map(Rows::successor).orElse(Bytes.EMPTY));
    return state.page(prefix(), from, Page.MAX_ITEMS, decoder);
  }

  private Bytes rowKey(Bytes key) {
    return prefix().concat(key);
  }

  private Bytes prefix() {
    return ROWS.concat(Bytes.utf8(name + "|"));
  }

  private EnvelopeCounts counts() {
    return new EnvelopeCounts(Bytes.utf8("!sealed-count:" + name + "|"));
  }
}
