// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static java.util.Objects.requireNonNull;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * A store's directory, and those next to it. To replace a store safely, a copy is written first,
 * and the original is then moved aside. The copy is therefore complete if both {@code
 * PATH.pawl-new} and {@code PATH.pawl-old} exist.
 *
 * <pre>
 * PATH.pawl-new   the copy
 * PATH.pawl-old   the original
 * PATH.pawl-tmp   the temporary files of scans, see {@link SavedRows}
 * </pre>
 */
record StoreDirectory(Path path) {

  /** Every directory that may hold rows of this store. */
  List<Path> all() {
    return List.of(scratch(), original(), copy(), path);
  }

  Path copy() {
    return path.resolveSibling(path.getFileName() + ".pawl-new");
  }

  private Path original() {
    return path.resolveSibling(path.getFileName() + ".pawl-old");
  }

  Path scratch() {
    return path.resolveSibling(path.getFileName() + ".pawl-tmp");
  }

  void createCopy() throws IOException {
    DurableFile.createDirectories(copy());
  }

  /** Replaces the store with its copy. Both must be closed. */
  void replace() throws IOException {
    if (Files.notExists(copy())) {
      throw new IOException("the copy is gone, so the directory may have been replaced");
    }
    move(path, original());
    finishReplacing();
  }

  /** Completes an interrupted replacement. Call this before opening the store. */
  void finishReplacing() throws IOException {
    if (Files.exists(original()) && Files.exists(copy())) {
      Files.deleteIfExists(path); // The caller may have created an empty directory.
      move(copy(), path);
    }
  }

  /** Deletes the directories next to the store. The store must be open, and so locked. */
  void deleteLeftovers() throws IOException {
    deleteCopies();
    delete(scratch());
  }

  /** Like {@link #deleteLeftovers}, but keeps the temporary files, which a scan may be using. */
  void deleteCopies() throws IOException {
    delete(original());
    delete(copy());
  }

  private void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncParent();
  }

  private void delete(Path tree) throws IOException {
    if (Files.exists(tree)) {
      MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE);
      syncParent();
    }
  }

  private void syncParent() throws IOException {
    DurableFile.sync(requireNonNull(path.toAbsolutePath().getParent()));
  }
}
