// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/**
 * The recent changes to values, which watches read.
 *
 * <pre>
 * "!change|" revision u64    the values that the revision changed, see {@link ValueCodec}
 * </pre>
 */
public final class ChangeTable {
  private static final Bytes CHANGES = Bytes.utf8("!change|");

  private final Rows rows;

  /** The values that one revision changed. */
  public record ChangeSet(long revision, List<ChangedValue> values) {}

  ChangeTable(Rows rows) {
    this.rows = rows;
  }

  /**
   * The changes after a revision, in order. Only the last {@value StateMachine#CHANGE_RETENTION}
   * revisions are guaranteed to be retained.
   */
  public Page<ChangeSet> after(long revision) {
    return rows.page(
        CHANGES,
        key(revision + 1),
        Page.MAX_ITEMS,
        (suffix, row) ->
            new ChangeSet(Rows.number(suffix), Rows.parse(row, ValueCodec::readChanges)));
  }

  void put(long revision, List<ChangedValue> values) {
    rows.put(key(revision), ValueCodec.encode(values));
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
