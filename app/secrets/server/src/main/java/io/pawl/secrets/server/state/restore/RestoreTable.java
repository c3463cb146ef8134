// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.state.restore.Restore.Phase;
import java.util.List;
import java.util.Optional;

/**
 * The restore that is under way, and the rows that it has staged. A batch is one row, so the store
 * encrypts the keys in it, and the state machine finds it without a scan.
 *
 * <pre>
 * "!restore-state"              id u64 | dek_id u32 | phase u8 | updated_at u64
 *                               | backup_revision u64
 * "!restore-batch|" number u64  rows, each: key_len u32 | key | row_len u32 | row
 * "!restore-batches"            u64, the number of batches that were staged
 * "!restore-envelopes"          u64, the number of envelopes in them
 * "!restore-taken"              u64, the number of batches that were loaded or discarded
 * "!restore-cursor"             the key at which clearing continues
 * "!restore-kept"               id u64 of each live mount that is kept; absent unless merging
 * "!restored"                   u64, the id of the last restore that was committed
 * </pre>
 */
public final class RestoreTable {
  static final Bytes CURSOR = Bytes.utf8("!restore-cursor");
  static final Bytes ENVELOPES = Bytes.utf8("!restore-envelopes");
  static final Bytes LAST_COMMITTED = Bytes.utf8("!restored");

  private static final Bytes KEPT = Bytes.utf8("!restore-kept");
  private static final Bytes STATE = Bytes.utf8("!restore-state");
  private static final Bytes BATCHES = Bytes.utf8("!restore-batch|");
  private static final Bytes STAGED = Bytes.utf8("!restore-batches");
  private static final Bytes TAKEN = Bytes.utf8("!restore-taken");

  /** The single rows that track the progress of every restore. */
  private static final List<Bytes> PROGRESS = List.of(STATE, STAGED, ENVELOPES, TAKEN, CURSOR);

  private RestoreTable() {}

  /** Tools print only the sizes of batches and of the cursor, which may hold secret keys. */
  static List<TableSpec> tables() {
    return List.of(
        TableSpec.of(STATE, Restore::read),
        TableSpec.of(BATCHES, in -> Row.readAll(in).size() + " staged rows"),
        new TableSpec(CURSOR, (key, row) -> row.length() + " bytes"),
        TableSpec.of(KEPT, RestoreTable::readMounts),
        TableSpec.ofNumbers(STAGED),
        TableSpec.ofNumbers(ENVELOPES),
        TableSpec.ofNumbers(TAKEN),
        TableSpec.ofNumbers(LAST_COMMITTED));
  }

  public static Optional<Restore> current(State state) {
    return state.get(STATE, Restore::read);
  }

  /** The id of the last restore that was committed, finished or not. 0 if there was none. */
  public static long lastCommitted(State state) {
    return state.counter(LAST_COMMITTED);
  }

  public static long batchesStaged(State state) {
    return state.counter(STAGED);
  }

  public static long batchesTaken(State state) {
    return state.counter(TAKEN);
  }

  /** The rows of a batch, in key order. None if it has been loaded or discarded. */
  public static List<Row> batch(State state, long number) {
    return state.get(batchKey(number), Row::readAll).orElse(List.of());
  }

  /** Whether the restore was committed by a {@link RestoreChange.MergingCommit}. */
  public static boolean isMerging(State state) {
    return state.get(KEPT).isPresent();
  }

  static List<Long> keptMounts(State state) {
    return state.get(KEPT, RestoreTable::readMounts).orElse(List.of());
  }

  static void keepMounts(CommandTransaction tx, List<Long> mounts) {
    ByteWriter out = new ByteWriter();
    mounts.forEach(out::u64);
    tx.put(KEPT, out.toBytes());
  }

  static List<Long> readMounts(ByteReader in) {
    return in.listToEnd(each -> each.u64("mount"));
  }

  /** Why this state serves no client, if a restore is replacing it. Anyone may read it. */
  public static Optional<Fault> outage(State state) {
    return current(state)
        .filter(restore -> restore.phase().isCommitted())
        .map(restore -> replacing());
  }

  public static Fault replacing() {
    return AdminError.RESTORE_IN_PROGRESS.fault("A restore is replacing the data.");
  }

  /**
   * Whether a row belongs in a backup, which those of a restore do not.
   *
   * @throws Fault if the row shows that the other tables are only partly restored
   */
  public static boolean belongsInBackup(Bytes key, Bytes row) {
    if (key.equals(STATE) && Rows.parse(row, Restore::read).phase().isCommitted()) {
      throw replacing();
    }
    return !key.startsWith(BATCHES) && !PROGRESS.contains(key);
  }

  static void put(CommandTransaction tx, Restore restore) {
    tx.put(STATE, restore.encode());
  }

  /** Records a step, which may leave the restore in its phase. */
  static void enter(CommandTransaction tx, Restore restore, Phase phase) {
    put(
        tx,
        new Restore(
            restore.id(), restore.key(), phase, tx.newRevision(), restore.backupRevision()));
  }

  static void addBatch(CommandTransaction tx, List<Row> rows) {
    tx.put(batchKey(batchesStaged(tx)), Row.writeAll(new ByteWriter(), rows).toBytes());
    tx.add(STAGED, 1);
  }

  /** Removes and returns the oldest batch, if any is left. */
  static Optional<List<Row>> takeBatch(CommandTransaction tx) {
    if (batchesTaken(tx) == batchesStaged(tx)) {
      return Optional.empty();
    }
    Bytes key = batchKey(batchesTaken(tx));
    List<Row> rows = tx.get(key, Row::readAll).orElseThrow();
    tx.remove(key);
    tx.add(TAKEN, 1);
    return Optional.of(rows);
  }

  /** Makes the remaining rows of the batch that was just taken the oldest batch. */
  static void putBack(CommandTransaction tx, List<Row> rows) {
    tx.add(TAKEN, -1);
    tx.put(batchKey(batchesTaken(tx)), Row.writeAll(new ByteWriter(), rows).toBytes());
  }

  /** Removes what is left of a restore whose batches have all been taken. */
  static void end(CommandTransaction tx) {
    PROGRESS.forEach(tx::remove);
    // Even removing an absent row would change the digest.
    if (isMerging(tx)) {
      tx.remove(KEPT);
    }
  }

  private static Bytes batchKey(long number) {
    return BATCHES.concat(Rows.u64(number));
  }
}
