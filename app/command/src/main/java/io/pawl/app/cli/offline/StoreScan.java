// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.io.MoreFiles;
import com.google.common.math.IntMath;
import io.pawl.app.cli.offline.report.StoreOutline;
import io.pawl.app.cli.offline.report.StoreOutline.Page;
import io.pawl.app.cli.offline.report.StoreOutline.SizeClass;
import io.pawl.app.cli.offline.report.TreeShape;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.replica.store.DiskLocation;
import io.pawl.core.internal.replica.store.OfflineStore;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.store.WriterRegistryStore.ReadOnly;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads a member's store, whose engine holds the encrypted pages of a B+ tree. It lists the pages,
/// as a thief could. With a KEK, it also decrypts them and walks the tree.
final class StoreScan {
  private static final String DIRECTORY_PREFIX = "store-";
  private static final int MAX_LISTED_PAGES = 64;

  /// A page is padded to a multiple of this many bytes. Encrypting it adds a tag of 16 bytes.
  private static final int PADDING_UNIT = 512;

  /// The size of a full page of the tree, in units of padding.
  private static final int UNITS_PER_PAGE = 8;

  private final Inspection inspection;
  private final Problems problems;
  private final Engine engine;
  private final Path directory;

  private final Top<Page> firstPages =
      new Top<>(MAX_LISTED_PAGES, Comparator.comparingLong(Page::id));
  private final SortedMap<Integer, SizeClass> sizes = new TreeMap<>();
  private long pageCount;
  private long pageBytes;

  /// What was found in a store. The tree and the state are present if it could be decrypted.
  record Findings(StoreOutline outline, Optional<TreeShape> tree, Optional<StateTally> state) {}

  private StoreScan(Inspection inspection, Engine engine, Path directory) {
    this.inspection = inspection;
    this.problems = inspection.problems();
    this.engine = engine;
    this.directory = directory;
  }

  /// Finds the current generation of a member's store. A member that is switching engines has two
  /// stores, and then this takes the first one that is complete.
  ///
  /// @throws Fault `STORE_CORRUPTED` if there is none, or `STORE_UNSUPPORTED` if there may be one
  ///   of an engine that is not installed
  static StoreScan locate(Inspection inspection, Path memberDirectory) throws IOException {
    List<String> installed = Engines.names();
    Comparator<String> installedFirst = Comparator.comparing(name -> !installed.contains(name));
    List<String> engines =
        MoreFiles.listFiles(memberDirectory).stream()
            .filter(StoreScan::isStore)
            .map(path -> String.valueOf(path.getFileName()).substring(DIRECTORY_PREFIX.length()))
            .sorted(installedFirst.thenComparing(Comparator.naturalOrder()))
            .toList();
    for (String name : engines) {
      Path store = memberDirectory.resolve(DIRECTORY_PREFIX + name);
      OrdinaryFiles.requireTree(memberDirectory, store);
      Engine engine = Engines.named(name);
      Optional<Path> current = new DiskLocation(engine, () -> store).currentDirectory();
      if (current.isPresent()) {
        return new StoreScan(inspection, engine, current.get());
      }
    }
    throw StoreError.STORE_CORRUPTED.fault("%s has no complete store.", memberDirectory);
  }

  /// Whether a path in a member's directory is named like the store of some engine.
  static boolean isStore(Path path) {
    return String.valueOf(path.getFileName()).startsWith(DIRECTORY_PREFIX);
  }

  Path directory() {
    return directory;
  }

  Findings read() {
    inspection.opened().add(directory);
    inspection.progress().show("Verifying the store's files");
    try (ReadOnly rows = engine.openReadOnly(directory)) {
      problems.check(directory, rows::verify);
      OfflineStore store = new OfflineStore(rows);
      StoreOutline outline = outline(store);
      StateTally state = new StateTally(outline.path());
      Optional<TreeShape> tree = inspection.kek().flatMap(kek -> walk(store, kek, state));
      return new Findings(outline, tree, tree.map(_ -> state));
    }
  }

  private StoreOutline outline(OfflineStore store) {
    Optional<Long> key = problems.attempt(directory, () -> store.claimedKey().value());
    inspection.opened().addKeys(directory, key.stream().toList());
    store.listPages(this::addPage, this::addProblem);
    return new StoreOutline(
        engine.name(),
        inspection.nameOf(directory),
        key,
        pageCount,
        pageBytes,
        List.copyOf(sizes.values()),
        firstPages.toBounded(),
        problems.attempt(directory, store::countReplacedPages).orElse(0L));
  }

  private void addPage(long id, int size) {
    pageCount++;
    pageBytes += size;
    firstPages.add(new Page(id, size));
    sizes.merge(sizeClassOf(size), new SizeClass(size, size, 1), StoreScan::merge);
    inspection.progress().show("Listing the store's pages", pageBytes, /* totalBytes= */ 0);
  }

  /// Each size up to a full page is a class of its own. Above that, the classes double in width.
  private static int sizeClassOf(int size) {
    int units = size / PADDING_UNIT;
    return units <= UNITS_PER_PAGE ? units : IntMath.ceilingPowerOfTwo(units);
  }

  private static SizeClass merge(SizeClass one, SizeClass other) {
    return new SizeClass(
        Math.min(one.minBytes(), other.minBytes()),
        Math.max(one.maxBytes(), other.maxBytes()),
        one.pages() + other.pages());
  }

  private Optional<TreeShape> walk(OfflineStore store, Kek kek, StateTally state) {
    TreeTally tree =
        new TreeTally(
            state,
            this::addProblem,
            done -> inspection.progress().show("Decrypting the store", done, pageBytes));
    return problems.attempt(directory, () -> shapeOf(store, kek, tree));
  }

  private TreeShape shapeOf(OfflineStore store, Kek kek, TreeTally tree) {
    try {
      store.walkTree(inspection.cluster(), kek::unwrap, tree);
      return tree.shape();
    } catch (Fault fault) {
      // A wrapped key is bound to its cluster, so another cluster's key fails as a wrong KEK does.
      throw fault.sentinel() == KekError.KEK_MISMATCH
          ? KekError.KEK_MISMATCH.fault(
              fault,
              "%s Either the KEK is wrong, or the store is from another database.",
              fault.detail())
          : fault;
    }
  }

  private void addProblem(Fault fault) {
    problems.add(Problems.withPath(directory, fault));
  }
}
