// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.value.ChangedValue;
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
  private static final Bytes CHANGES = Bytes.utf8("!change|");
  private static final Bytes LARGE_CHANGES = Bytes.utf8("!large-changes");

  /** More than any single change, so that only transactions pay for the counting. */
  private static final int MAX_SMALL_ROW_BYTES = 1 << 10;

  static final long MAX_COUNTED_BYTES = 32L << 20;

  private final Rows rows;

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

  ChangeTable(Rows rows) {
    this.rows = rows;
  }

  /** Whether every change after a revision is still retained. */
  public boolean retains(long after, long newestRevision) {
    return after
        >= Math.max(largeChanges().removedUpTo(), newestRevision - StateMachine.CHANGE_RETENTION);
  }

  /** The {@linkplain #retains retained} changes after a revision, in order. */
  public Page<ChangeSet> after(long revision) {
    return rows.page(
        CHANGES,
        key(revision + 1),
        Page.MAX_ITEMS,
        (suffix, row) ->
            new ChangeSet(Rows.number(suffix), Rows.parse(row, ValueCodec::readChanges)));
  }

  void put(long revision, List<ChangedValue> values) {
    Bytes row = ValueCodec.encode(values);
    rows.put(key(revision), row);
    if (row.length() > MAX_SMALL_ROW_BYTES) {
      rows.put(LARGE_CHANGES, count(revision, row.length()).encode());
    }
  }

  private LargeChanges count(long revision, int bytes) {
    LargeChanges before = largeChanges();
    if (before.bytes() + bytes < MAX_COUNTED_BYTES) {
      return new LargeChanges(before.removedUpTo(), before.countedAfter(), before.bytes() + bytes);
    }
    long alreadyGone = Math.max(before.removedUpTo(), revision - 2 * StateMachine.CHANGE_RETENTION);
    remove(alreadyGone + 1, before.countedAfter());
    return new LargeChanges(before.countedAfter(), revision, 0);
  }

  private LargeChanges largeChanges() {
    return rows.get(LARGE_CHANGES, LargeChanges::read).orElse(new LargeChanges(0, 0, 0));
  }

  /** Removes a range of revisions, including both ends. */
  void remove(long first, long last) {
    for (long revision = Math.max(0, first); revision <= last; revision++) {
      rows.remove(key(revision));
    }
  }

  private static Bytes key(long revision) {
    return CHANGES.concat(Rows.u64(revision));
  }
}
