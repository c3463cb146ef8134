// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.core.internal.replica.snapshot.KeyUnwrapper;
import io.pawl.core.internal.replica.store.TreePage.Cell;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Reads the store of a member that is not running, for an inspection. Without a key, it can [list
/// the pages][#listPages]. With one, it can [walk the tree][#walkTree], and then holds only the
/// pages on one path. Unlike a [PageStore], it cannot write, and it continues after damage.
public final class OfflineStore {
  /// How often a listing resumes after a failure, before it gives up.
  private static final int MAX_FAILED_SCANS = 1000;

  /// No tree is this deep, because it would need more pages than there are IDs.
  private static final int MAX_DEPTH = Long.SIZE;

  private final OrderedBytes engine;

  public OfflineStore(OrderedBytes engine) {
    this.engine = engine;
  }

  /// Where a page is in the tree.
  ///
  /// @param depth 0 for the root
  public record Position(long id, Optional<Long> parentId, int depth) {}

  /// Receives a tree depth first, in the order of its keys. Sizes are those of ciphertexts.
  public interface TreeVisitor {
    void branch(Position position, int bytes, int children);

    /// Precedes the leaf's rows.
    void leaf(Position position, int bytes, List<Bytes> keys, int overflowPages);

    /// Precedes the row whose value it holds.
    void overflowPage(int bytes);

    void row(Bytes key, Bytes row);

    /// A branch or a leaf is missing or not authentic. Everything below it is skipped.
    void unreadablePage(Position position, Fault cause);

    /// An overflow page is missing or not authentic. Its row is skipped.
    void unreadableRow(Fault cause);
  }

  /// The storage key that the header names. This needs no key, so the result is not authenticated.
  public DekId claimedKey() {
    return StoreHeader.readFrom(engine).key();
  }

  /// Passes the ID and the size of each readable page to the visitor. This needs no key.
  ///
  /// @param onDamage is told once of each damaged stretch of IDs
  public void listPages(BiConsumer<Long, Integer> visitor, Consumer<Fault> onDamage) {
    new Listing(visitor, onDamage).run();
  }

  /// Counts the IDs in the lists of [Garbage]. This needs no key.
  public long countReplacedPages() {
    AtomicLong count = new AtomicLong();
    engine.scanRange(
        Garbage.LISTS,
        Garbage.END_OF_LISTS,
        (_, list) -> {
          count.addAndGet(list.length() / Long.BYTES);
          return true;
        });
    return count.get();
  }

  /// Decrypts the tree of the checkpoint.
  ///
  /// @throws Fault `KEK_MISMATCH`, or `STORE_CORRUPTED` if the header or the checkpoint is damaged
  public void walkTree(ClusterId cluster, KeyUnwrapper keys, TreeVisitor visitor) {
    PageCipher cipher = StoreHeader.readFrom(engine).cipher(cluster, keys);
    Walk walk = new Walk(cipher, visitor);
    PageStore.readCheckpoint(engine, cipher)
        .root()
        .ifPresent(root -> walk.visit(root, new Position(root.id(), Optional.empty(), 0)));
  }

  /// One pass over the engine's pages, in the order of their IDs.
  ///
  /// An engine's scan ends at the first damage, and nothing tells how far that extends. So the
  /// listing resumes at a later ID, and doubles the stride after each failure, until a scan finds a
  /// page again.
  private final class Listing {
    private final BiConsumer<Long, Integer> visitor;
    private final Consumer<Fault> onDamage;

    /// Where the next scan starts. It overflows to a negative number beyond the highest possible
    /// ID.
    private long nextId;

    Listing(BiConsumer<Long, Integer> visitor, Consumer<Fault> onDamage) {
      this.visitor = visitor;
      this.onDamage = onDamage;
    }

    void run() {
      long stride = 1;
      for (int failures = 0; failures < MAX_FAILED_SCANS && nextId >= 0; failures++) {
        long firstId = nextId;
        try {
          engine.scanRange(Pager.nameOf(firstId), Pager.END_OF_PAGES, this::visit);
          return;
        } catch (Fault fault) {
          boolean hasFoundPage = nextId > firstId;
          boolean isNewDamage = failures == 0 || hasFoundPage;
          if (isNewDamage) {
            onDamage.accept(
                fault.sentinel().fault(fault, "Cannot list page %s. %s", nextId, fault.detail()));
            stride = 1;
          }
          nextId += stride;
          stride *= 2;
        }
      }
    }

    private boolean visit(Bytes name, Bytes ciphertext) {
      long id = Pager.idOf(name);
      visitor.accept(id, ciphertext.length());
      nextId = id + 1;
      return true;
    }
  }

  /// One pass over a tree. Even if a holder of the key has forged pages that point to each other,
  /// the walk ends, because it limits the depth and requires the keys to ascend.
  private final class Walk {
    private final PageCipher cipher;
    private final TreeVisitor visitor;
    private Bytes lastKey = Bytes.EMPTY;

    Walk(PageCipher cipher, TreeVisitor visitor) {
      this.cipher = cipher;
      this.visitor = visitor;
    }

    void visit(PageRef ref, Position position) {
      if (position.depth() == MAX_DEPTH) {
        throw StoreError.STORE_CORRUPTED.fault("The store's tree is too deep.");
      }
      TreePage page;
      try {
        page = new TreePage(Pager.read(engine, cipher, ref));
      } catch (Fault fault) {
        visitor.unreadablePage(position, fault);
        return;
      }
      List<Cell> cells = IntStream.range(0, page.cellCount()).mapToObj(page::cell).toList();
      int bytes = PageCipher.TAG_BYTES + page.bytes().length;
      if (page.isLeaf()) {
        visitLeaf(position, bytes, cells);
      } else {
        visitBranch(position, bytes, cells);
      }
    }

    private void visitBranch(Position position, int bytes, List<Cell> cells) {
      visitor.branch(position, bytes, cells.size());
      for (int i = 0; i < cells.size(); i++) {
        advanceTo(Bytes.wrap(cells.get(i).key()), /* isFirstInPage= */ i == 0);
        PageRef child = cells.get(i).ref();
        visit(child, new Position(child.id(), Optional.of(position.id()), position.depth() + 1));
      }
    }

    private void visitLeaf(Position position, int bytes, List<Cell> cells) {
      List<Bytes> keys = cells.stream().map(cell -> Bytes.wrap(cell.key())).toList();
      visitor.leaf(position, bytes, keys, (int) cells.stream().filter(Cell::isOverflow).count());
      for (int i = 0; i < cells.size(); i++) {
        Bytes key = keys.get(i);
        advanceTo(key, /* isFirstInPage= */ i == 0);
        valueOf(cells.get(i)).ifPresent(value -> visitor.row(key, value));
      }
    }

    /// Requires the keys to ascend. Only the first key in a page may equal the previous one,
    /// because it repeats the key that points to the page.
    private void advanceTo(Bytes key, boolean isFirstInPage) {
      int order = key.compareTo(lastKey);
      boolean isInOrder = order > 0 || (order == 0 && isFirstInPage);
      if (!isInOrder) {
        throw StoreError.STORE_CORRUPTED.fault("The keys in the store's tree are out of order.");
      }
      lastKey = key;
    }

    private Optional<Bytes> valueOf(Cell cell) {
      if (!cell.isOverflow()) {
        return Optional.of(cell.inlineValue());
      }
      try {
        byte[] padded = Pager.read(engine, cipher, cell.ref());
        visitor.overflowPage(PageCipher.TAG_BYTES + padded.length);
        return Optional.of(Bytes.wrap(padded).prefix(cell.valueLength()));
      } catch (Fault fault) {
        visitor.unreadableRow(fault);
        return Optional.empty();
      }
    }
  }
}
