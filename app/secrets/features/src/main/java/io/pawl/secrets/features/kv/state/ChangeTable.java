// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/**
 * The recent changes to values, which watches read.
 *
 * <pre>
 * "!change|" revision u64    the values that the revision changed, see {@link ValueCodec}
 * "!large-changes"           removed_up_to u64 | counted_after u64 | bytes u64
 * </pre>
 *
 * <p>Retaining a number of revisions bounds the small rows. Large ones are also counted in bytes:
 * whenever the count reaches its limit, all rows that precede the counted ones are removed.
 */
public final class ChangeTable {
  /** How many revisions a watch can go back, unless they changed very many values. */
  public static final long RETENTION = 100_000;

  private static final Bytes CHANGES = Bytes.utf8("!change|");
  private static final Bytes LARGE_CHANGES = Bytes.utf8("!large-changes");

  /** Larger rows are counted in bytes. Any single change fits, so only transactions are counted. */
  private static final int MAX_SMALL_ROW_BYTES = 1 << 10;

  static final long MAX_COUNTED_BYTES = 32L << 20;

  /** The values that one revision changed. */
  public record ChangeSet(long revision, List<ChangedValue> values) {}

  private record LargeChanges(long removedUpTo, long countedAfter, long bytes) {
    static LargeChanges read(ByteReader in) {
      return new LargeChanges(in.u64("removed_up_to"), in.u64("counted_after"), in.u64("bytes"));
    }

    Bytes encode() {
      return new ByteWriter().u64(removedUpTo).u64(countedAfter).u64(bytes).toBytes();
    }
  }

  private ChangeTable() {}

  static List<TableSpec> tables() {
    return List.of(
        new TableSpec(CHANGES, ChangeTable::decode).omittedFromBackups(),
        TableSpec.of(LARGE_CHANGES, LargeChanges::read));
  }

  /** Whether every change after a revision is still retained. */
  public static boolean retains(State state, long after, long newestRevision) {
    return after >= Math.max(largeChanges(state).removedUpTo(), newestRevision - RETENTION);
  }

  /** The {@linkplain #retains retained} changes after a revision, in order. */
  public static StatePage<ChangeSet> after(State state, long revision) {
    return state.page(CHANGES, key(revision + 1), StatePage.MAX_ITEMS, ChangeTable::decode);
  }

  static void put(CommandTransaction tx, List<ChangedValue> values) {
    Bytes row = ValueCodec.encode(values);
    tx.put(key(tx.newRevision()), row);
    if (row.length() > MAX_SMALL_ROW_BYTES) {
      tx.put(LARGE_CHANGES, count(tx, tx.newRevision(), row.length()).encode());
    }
  }

  private static LargeChanges count(CommandTransaction tx, long revision, int bytes) {
    LargeChanges before = largeChanges(tx);
    if (before.bytes() + bytes < MAX_COUNTED_BYTES) {
      return new LargeChanges(before.removedUpTo(), before.countedAfter(), before.bytes() + bytes);
    }
    long alreadyGone = Math.max(before.removedUpTo(), revision - 2 * RETENTION);
    remove(tx, alreadyGone + 1, before.countedAfter());
    return new LargeChanges(before.countedAfter(), revision, 0);
  }

  private static LargeChanges largeChanges(State state) {
    return state.get(LARGE_CHANGES, LargeChanges::read).orElse(new LargeChanges(0, 0, 0));
  }

  /** Removes a range of revisions, including both ends. */
  static void remove(CommandTransaction tx, long first, long last) {
    for (long revision = Math.max(0, first); revision <= last; revision++) {
      tx.remove(key(revision));
    }
  }

  private static Bytes key(long revision) {
    return CHANGES.concat(Rows.u64(revision));
  }

  private static ChangeSet decode(Bytes revision, Bytes row) {
    return new ChangeSet(Rows.number(revision), Rows.parse(row, ValueCodec::readChanges));
  }
}
