// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Merge;
import io.pawl.secrets.server.state.Restorable;
import io.pawl.secrets.server.state.restore.Restore.Phase;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Replaces the cluster's rows with the staged ones, or discards those, in bounded steps. */
final class Replacement {
  /** About the size of a batch, and of the rows that one step clears. */
  static final int BYTES_PER_STEP = 1 << 20;

  /** Leaves room for the last row of a step, which may be a key version with 65,536 writers. */
  private static final int CHANGES_PER_STEP = 100_000;

  private Replacement() {}

  static void advance(CommandTransaction tx, Restore restore) {
    if (restore.phase() == Phase.CLEARING) {
      clear(tx, restore);
    } else if (restore.phase() == Phase.LOADING) {
      load(tx);
    } else if (restore.phase() == Phase.DISCARDING && RestoreTable.takeBatch(tx).isEmpty()) {
      RestoreTable.end(tx);
    }
  }

  /**
   * Unlike other decisions, this one may depend on a scan. The leader proposes it only after it has
   * applied the commit, and since then nothing writes to these tables beyond the cursor.
   */
  private static void clear(CommandTransaction tx, Restore restore) {
    Optional<Bytes> cursor = Optional.of(tx.get(RestoreTable.CURSOR).orElse(Bytes.EMPTY));
    for (int pages = 0; pages < BYTES_PER_STEP / StatePage.MAX_BYTES && !isFull(tx); pages++) {
      cursor = cursor.flatMap(from -> clearPage(tx, from));
    }
    if (cursor.isPresent()) {
      tx.put(RestoreTable.CURSOR, cursor.get());
    } else {
      RestoreTable.enter(tx, restore, Phase.LOADING);
    }
  }

  /**
   * Clears tables up to the end of the first full page or of the step, and returns where to
   * continue, if at all.
   */
  private static Optional<Bytes> clearPage(CommandTransaction tx, Bytes cursor) {
    List<Long> keptMounts = RestoreTable.keptMounts(tx);
    for (TableSpec table : tx.slices().tables()) {
      Bytes prefix = table.prefix();
      Bytes from = Comparators.max(prefix, cursor);
      if (table.content() != TableSpec.Content.CLUSTER && from.startsWith(prefix)) {
        StatePage<Row> page =
            tx.page(
                prefix,
                from,
                StatePage.MAX_ITEMS,
                (rest, row) -> new Row(prefix.concat(rest), row));
        for (Row row : page.items()) {
          if (isFull(tx)) {
            return Optional.of(row.key());
          }
          removeUnlessItSurvives(tx, row, keptMounts);
        }
        if (page.hasMore()) {
          return page.next(last -> Rows.successor(last.key()));
        }
      }
    }
    return Optional.empty();
  }

  private static void removeUnlessItSurvives(
      CommandTransaction tx, Row row, List<Long> keptMounts) {
    Optional<Merge> merge = mergeOf(tx, row);
    if (merge.isPresent()) {
      merge.get().clear(tx, row.key(), row.value(), keptMounts);
    } else if (slices(tx).stream()
        .anyMatch(slice -> slice.survivesRestore(row.key(), row.value()))) {
      count(tx, row);
    } else {
      tx.remove(row.key());
    }
  }

  private static void load(CommandTransaction tx) {
    Optional<List<Row>> batch = RestoreTable.takeBatch(tx);
    if (batch.isEmpty()) {
      slices(tx).forEach(slice -> slice.finishRestore(tx));
      RestoreTable.end(tx);
      return;
    }
    Iterator<Row> rows = batch.get().iterator();
    while (rows.hasNext() && !isFull(tx)) {
      Row row = rows.next();
      boolean hasSurvivor = tx.get(row.key()).isPresent();
      Optional<Merge> merge = mergeOf(tx, row);
      if (merge.isPresent()) {
        merge.get().load(tx, row.key(), row.value());
      } else if (!hasSurvivor) {
        tx.put(row.key(), row.value());
        count(tx, row);
      }
    }
    if (rows.hasNext()) {
      RestoreTable.putBack(tx, ImmutableList.copyOf(rows));
    }
  }

  /**
   * Whether the step must end to stay within the write limits. Only a merge, which needs cluster
   * version 4, can change many rows for each one that it clears or loads.
   */
  private static boolean isFull(CommandTransaction tx) {
    return tx.changedRows() >= CHANGES_PER_STEP && RestoreTable.isMerging(tx);
  }

  private static Optional<Merge> mergeOf(CommandTransaction tx, Row row) {
    return slices(tx).stream()
        .flatMap(slice -> slice.merge().stream())
        .filter(merge -> merge.covers(row.key()) && RestoreTable.isMerging(tx))
        .findFirst();
  }

  private static void count(CommandTransaction tx, Row row) {
    slices(tx).forEach(slice -> slice.countRestored(tx, row.key(), row.value()));
    for (EnvelopeOwner owner : tx.slices().implementing(EnvelopeOwner.class)) {
      owner
          .envelopeIn(row.key(), row.value())
          .ifPresent(it -> owner.envelopeRestored(tx, Envelope.keyOf(it)));
    }
  }

  private static List<Restorable> slices(CommandTransaction tx) {
    return tx.slices().implementing(Restorable.class);
  }
}
