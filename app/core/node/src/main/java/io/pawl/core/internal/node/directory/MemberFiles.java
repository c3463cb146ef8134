// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One member's part of a [DataDirectory].
///
/// ```
/// log/              the Raft log, votes and snapshots
/// store-ENGINE/     the generations of the store, see DiskLocation
/// corrupt-store/    a quarantined store, until the snapshot and the log have been verified
/// ```
///
/// The store can be rebuilt from the latest snapshot and the log. This is how a node replaces a
/// corrupted store, and how it switches storage engines.
public final class MemberFiles {
  private static final Logger LOG = LoggerFactory.getLogger(MemberFiles.class);

  private final Layout layout;
  private final String id;
  private final Engine engine;

  MemberFiles(Layout layout, String id, Engine engine) {
    this.layout = layout;
    this.id = id;
    this.engine = engine;
  }

  public Path home() {
    return layout.member(id);
  }

  public Path log() {
    return layout.log(id);
  }

  private Path quarantine() {
    return home().resolve("corrupt-store");
  }

  private Path store(String engineName) {
    return home().resolve("store-" + engineName);
  }

  /// Returns the paths that Pawl may have created.
  private List<Path> ownedPaths() {
    return Stream.concat(
            Stream.of(log(), quarantine()),
            Stream.concat(Stream.of(engine.name()), Engines.knownNames()).map(this::store))
        .toList();
  }

  /// Returns what the data directory holds that this member does not use: its stores of other
  /// engines, even of those that are no longer installed, and the directories of other members.
  public List<Path> unusedData() {
    Stream<Path> stores =
        layout.namesIn(home()).stream()
            .filter(name -> name.startsWith("store-"))
            .map(home()::resolve)
            .filter(path -> !path.equals(store(engine.name())));
    Stream<Path> members =
        layout.namesIn(layout.root()).stream()
            .filter(name -> MemberIdentity.isValidId(name) && !name.equals(id))
            .filter(other -> new MemberFiles(layout, other, engine).hasAnyOwnedPath())
            .map(layout::member);
    return Stream.concat(stores, members).toList();
  }

  private boolean hasAnyOwnedPath() {
    return ownedPaths().stream().anyMatch(Files::exists);
  }

  void requireNoLinks() throws IOException {
    FileSystemChecks.requireNotLink(home());
    for (Path path : ownedPaths()) {
      FileSystemChecks.requireNoLinks(path);
    }
  }

  /// Returns the directory of the current engine's store, and creates it if necessary.
  public Path storeDirectory() {
    Path store = store(engine.name());
    DiskFaults.run(store, () -> DurableFile.createDirectories(store));
    return store;
  }

  /// Moves a corrupt store aside, so that the next start rebuilds it. It is kept because the
  /// snapshot or the log may turn out to be damaged too. If a store is already quarantined, the
  /// current store is only an unfinished rebuild, and is deleted instead.
  public void quarantineStore() {
    Path store = store(engine.name());
    try {
      if (hasQuarantinedStore()) {
        deleteTree(store);
      } else {
        Files.move(store, quarantine(), StandardCopyOption.ATOMIC_MOVE);
      }
      DurableFile.sync(home());
    } catch (IOException e) {
      throw DiskFaults.unavailable(store, e);
    }
  }

  public boolean hasQuarantinedStore() {
    return Files.exists(quarantine());
  }

  public void deleteQuarantinedStore() {
    deleteTree(quarantine());
  }

  /// Names the engine that the member used before, while its store still exists.
  public Optional<String> previousEngine() {
    return Engines.knownNames()
        .filter(name -> !name.equals(engine.name()) && Files.exists(store(name)))
        .findFirst();
  }

  /// Deletes the stores of other engines, which would otherwise retain deleted values forever.
  public void deleteOtherStores() {
    Engines.knownNames()
        .filter(name -> !name.equals(engine.name()))
        .map(this::store)
        .forEach(MemberFiles::deleteTree);
  }

  /// Deletes everything that Pawl created.
  void delete() throws IOException {
    // Pawl never creates symbolic links, and following one could delete anything.
    if (!Files.isDirectory(home(), LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    ownedPaths().forEach(MemberFiles::deleteTree);
    try {
      Files.delete(home());
    } catch (DirectoryNotEmptyException _) {
      LOG.info("Keeping {}: it contains files that Pawl did not create.", home());
    }
  }

  static void deleteTree(Path tree) {
    if (Files.exists(tree)) {
      DiskFaults.run(
          tree, () -> MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE));
    }
  }
}
