// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import io.pawl.app.cli.offline.report.DiskFile.Kind;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Lists the files in a data directory, after the readers have finished. It opens no file, and
/// follows no symbolic link. A name alone proves nothing, so a file that is only named like a log
/// segment, a snapshot or a store, but that no reader has opened, is listed as [Kind#OTHER].
final class FileListing {
  private static final int MAX_FILES = 500;

  /// Twice the depth of Pawl's own files.
  private static final int MAX_DEPTH = 10;

  private static final Comparator<DiskFile> BY_PATH = Comparator.comparing(DiskFile::path);
  private static final Comparator<DiskFile> OTHERS_LAST =
      Comparator.comparing(file -> file.kind() == Kind.OTHER);

  private final Path root;
  private final Optional<Path> memberDirectory;
  private final Optional<Path> storeDirectory;
  private final OpenedFiles opened;

  private final Top<DiskFile> files = new Top<>(MAX_FILES, OTHERS_LAST.thenComparing(BY_PATH));
  private long otherFiles;

  /// The files in a data directory.
  ///
  /// @param otherFiles how many are of the kind [Kind#OTHER], whether or not they are listed
  record Listing(Bounded<DiskFile> files, long otherFiles) {}

  /// @param storeDirectory the directory of the store's current generation
  FileListing(
      Path root,
      Optional<Path> memberDirectory,
      Optional<Path> storeDirectory,
      OpenedFiles opened) {
    this.root = root;
    this.memberDirectory = memberDirectory;
    this.storeDirectory = storeDirectory;
    this.opened = opened;
  }

  /// Lists the files by path. If there are too many, it prefers those that Pawl uses.
  Listing list() throws IOException {
    Files.walkFileTree(
        root,
        /* options= */ Set.of(),
        MAX_DEPTH,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            add(file, attributes.size());
            return FileVisitResult.CONTINUE;
          }

          // This is no problem: a volume's `lost+found` is closed to most users. If one of Pawl's
          // own files is unreadable, its reader has reported that.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            addOther(file, 0);
            return FileVisitResult.CONTINUE;
          }
        });
    Bounded<DiskFile> kept = files.toBounded();
    List<DiskFile> sorted = kept.items().stream().sorted(BY_PATH).toList();
    return new Listing(new Bounded<>(sorted, kept.omitted()), otherFiles);
  }

  private void add(Path file, long bytes) {
    Kind kind =
        FileKinds.of(memberDirectory.filter(file::startsWith).orElse(root).relativize(file));
    Optional<List<Long>> keys =
        switch (kind) {
          case LOG_SEGMENT, CONFIGURATION, SNAPSHOT -> opened.keysOf(file);
          case STORE -> storeDirectory.filter(file::startsWith).flatMap(opened::keysOf);
          case METADATA -> Optional.of(List.of());
          case OTHER -> Optional.empty();
        };
    if (keys.isPresent()) {
      files.add(new DiskFile(Printable.relativePath(root, file), kind, bytes, keys.get()));
    } else {
      addOther(file, bytes);
    }
  }

  private void addOther(Path file, long bytes) {
    files.add(new DiskFile(Printable.relativePath(root, file), Kind.OTHER, bytes, List.of()));
    otherFiles++;
  }
}
