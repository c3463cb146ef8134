// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.TreeShape;
import io.pawl.app.cli.offline.report.TreeShape.Group;
import io.pawl.app.cli.offline.report.TreeShape.Level;
import io.pawl.core.internal.replica.store.OfflineStore;
import io.pawl.core.internal.replica.store.OfflineStore.Position;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Summarizes the shape of a store's tree, and passes its rows on to a [StateTally]. Each page
/// starts as a [Group] of its own, and the neighboring groups of a level are merged when there are
/// too many.
final class TreeTally implements OfflineStore.TreeVisitor {
  private final StateTally state;
  private final Consumer<Fault> onDamage;
  private final LongConsumer progress;
  private final List<Buckets<Group>> levels = new ArrayList<>();
  private long overflowPages;
  private long overflowBytes;
  private long treeBytes;

  /// @param progress receives the number of bytes that have been read
  TreeTally(StateTally state, Consumer<Fault> onDamage, LongConsumer progress) {
    this.state = state;
    this.onDamage = onDamage;
    this.progress = progress;
  }

  @Override
  public void branch(Position at, int bytes, int children) {
    add(
        at,
        new Group(
            at.id(),
            at.parentId(),
            /* pages= */ 1,
            /* unreadablePages= */ 0,
            bytes,
            children,
            /* rows= */ 0,
            /* overflowPages= */ 0,
            /* tables= */ List.of()));
  }

  @Override
  public void leaf(Position at, int bytes, List<Bytes> keys, int overflowPages) {
    List<String> tables =
        keys.stream().map(StateTally::tableOf).distinct().limit(Group.MAX_TABLES).toList();
    add(
        at,
        new Group(
            at.id(),
            at.parentId(),
            /* pages= */ 1,
            /* unreadablePages= */ 0,
            bytes,
            /* children= */ 0,
            keys.size(),
            overflowPages,
            tables));
  }

  @Override
  public void unreadablePage(Position at, Fault cause) {
    add(
        at,
        new Group(
            at.id(),
            at.parentId(),
            /* pages= */ 1,
            /* unreadablePages= */ 1,
            /* bytes= */ 0,
            /* children= */ 0,
            /* rows= */ 0,
            /* overflowPages= */ 0,
            /* tables= */ List.of()));
    state.markIncomplete();
    onDamage.accept(cause);
  }

  private void add(Position at, Group page) {
    if (at.depth() == levels.size()) {
      levels.add(new Buckets<>(Level.MAX_GROUPS, TreeTally::merge));
    }
    levels.get(at.depth()).add(page);
    treeBytes += page.bytes();
    progress.accept(treeBytes + overflowBytes);
  }

  @Override
  public void overflowPage(int bytes) {
    overflowPages++;
    overflowBytes += bytes;
    progress.accept(treeBytes + overflowBytes);
  }

  @Override
  public void row(Bytes key, Bytes row) {
    state.add(key, row);
  }

  @Override
  public void unreadableRow(Fault cause) {
    state.markIncomplete();
    onDamage.accept(cause);
  }

  TreeShape shape() {
    return new TreeShape(
        levels.stream().map(level -> new Level(level.itemCount(), level.toList())).toList(),
        overflowPages,
        overflowBytes);
  }

  private static Group merge(Group left, Group right) {
    return new Group(
        left.firstId(),
        left.parentId(),
        left.pages() + right.pages(),
        left.unreadablePages() + right.unreadablePages(),
        left.bytes() + right.bytes(),
        left.children() + right.children(),
        left.rows() + right.rows(),
        left.overflowPages() + right.overflowPages(),
        Buckets.union(left.tables(), right.tables(), Group.MAX_TABLES));
  }
}
