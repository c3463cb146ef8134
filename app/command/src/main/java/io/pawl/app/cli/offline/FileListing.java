// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.collect.ImmutableMap;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import io.pawl.app.cli.offline.report.DiskFile.Kind;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/// Lists the files in a data directory, and tells whether they are safe to open. It opens none
/// itself, and follows no symbolic link.
final class FileListing {
  private static final int MAX_FILES = 500;

  /// Twice the depth of Pawl's own files.
  private static final int MAX_DEPTH = 10;

  /// Limits the files that a reader may load at once. Pawl writes much smaller ones.
  private static final long MAX_BYTES = 128 << 20;

  /// Patterns for a path in the data directory, or else in the member's. The first match counts. A
  /// name alone proves nothing, so [#list] also asks whether a reader has opened the file.
  private static final ImmutableMap<String, Kind> KINDS =
      ImmutableMap.of(
          "pawl\\.internal/(node|version|lock|published|(created|disposable)/[^/]+)", Kind.METADATA,
          "log/[^/]+/current/log_[^/]+", Kind.LOG_SEGMENT,
          "log/[^/]+/current/raft-meta\\.conf", Kind.CONFIGURATION,
          "log/[^/]+/sm/snapshot\\.\\d+_\\d+", Kind.SNAPSHOT,
          "log/[^/]+/(in_use\\.lock|current/(raft-meta|sync-mark)|sm/[^/]+\\.md5)", Kind.METADATA,
          "store-[^/]+/(current|\\d+/pawl\\.(lock|closed))", Kind.METADATA,
          "store-rocksdb/\\d+/(CURRENT|IDENTITY|LOCK|LOG|(LOG\\.old\\.|MANIFEST-|OPTIONS-)\\d+)",
              Kind.METADATA,
          "store-rocksdb/\\d+/\\d+\\.(sst|log|blob)|store-mvstore/\\d+/rows\\.mv", Kind.STORE,
          "store-(?!(rocksdb|mvstore)/)[^/]+/\\d+/.+", Kind.STORE);

  private final Path root;

  FileListing(Path root) {
    this.root = root;
  }

  /// Returns a path as the report shows it.
  String nameOf(Path file) {
    return Printable.of(root.relativize(file));
  }

  /// Throws unless a tree has only directories, and ordinary files of plausible sizes. A link could
  /// lead to any file on this machine, and opening a named pipe would block forever.
  ///
  /// @param base the data directory or a member's directory, and the parent of `tree`
  static void requireOrdinary(Path base, Path tree) throws IOException {
    if (Files.notExists(tree, NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(tree)) {
      for (Iterator<Path> rest = paths.iterator(); rest.hasNext(); ) {
        Path path = rest.next();
        requireOrdinary(path, kindOf(base.relativize(path)));
      }
    }
  }

  /// Like [#requireOrdinary], for a single path in a member's directory and for each directory on
  /// the way to it.
  void requireOrdinaryPath(Path path) throws IOException {
    Path names = root.relativize(path);
    Path home = root.resolve(names.getName(0));
    Path step = root;
    for (Path name : names) {
      step = step.resolve(name);
      requireOrdinary(step, kindOf(home.relativize(step)));
    }
  }

  private static void requireOrdinary(Path path, Kind kind) throws IOException {
    BasicFileAttributes file =
        Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
    if (file.isSymbolicLink()) {
      throw ClusterError.SYMLINK_FOUND.fault("%s is a symbolic link.", path);
    }
    if (file.isOther() || (file.size() > MAX_BYTES && !mayBeLarge(path, kind))) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is too large, or is not an ordinary file. Pawl did not write it.", path);
    }
  }

  /// These files are streamed, or not read at all.
  private static boolean mayBeLarge(Path path, Kind kind) {
    return switch (kind) {
      case SNAPSHOT, STORE, OTHER -> true;
      case METADATA -> String.valueOf(path.getFileName()).startsWith("MANIFEST-");
      case LOG_SEGMENT, CONFIGURATION -> false;
    };
  }

  private static Kind kindOf(Path relative) {
    return KINDS.entrySet().stream()
        .filter(kind -> relative.toString().matches(kind.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(Kind.OTHER);
  }

  /// The files in a data directory.
  ///
  /// @param otherFiles how many are of the kind [Kind#OTHER], whether or not they are listed
  record Listing(Bounded<DiskFile> files, long otherFiles) {}

  /// Lists the files. If there are too many, it prefers those that Pawl uses.
  ///
  /// @param home the member's directory
  /// @param store the directory of the store's current generation
  /// @param keysOf returns the keys that a file or a store names, or empty if it was not read
  Listing list(
      Optional<Path> home, Optional<Path> store, Function<Path, Optional<List<Long>>> keysOf)
      throws IOException {
    Comparator<DiskFile> byPath = Comparator.comparing(DiskFile::path);
    Top<DiskFile> files =
        new Top<>(
            MAX_FILES,
            Comparator.comparing((DiskFile it) -> it.kind() == Kind.OTHER).thenComparing(byPath));
    AtomicLong otherFiles = new AtomicLong();
    Files.walkFileTree(
        root,
        Set.of(),
        MAX_DEPTH,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            Kind kind = kindOf(home.filter(file::startsWith).orElse(root).relativize(file));
            Optional<List<Long>> keys =
                switch (kind) {
                  case LOG_SEGMENT, CONFIGURATION, SNAPSHOT -> keysOf.apply(file);
                  case STORE -> store.filter(file::startsWith).flatMap(keysOf);
                  case METADATA -> Optional.of(List.of());
                  case OTHER -> Optional.empty();
                };
            if (keys.isPresent()) {
              files.add(new DiskFile(nameOf(file), kind, attributes.size(), keys.get()));
            } else {
              addOther(file, attributes.size());
            }
            return FileVisitResult.CONTINUE;
          }

          // A volume's `lost+found` is closed to most users. The readers report Pawl's own files.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            addOther(file, 0);
            return FileVisitResult.CONTINUE;
          }

          private void addOther(Path file, long bytes) {
            files.add(new DiskFile(nameOf(file), Kind.OTHER, bytes, List.of()));
            otherFiles.incrementAndGet();
          }
        });
    Bounded<DiskFile> kept = files.toBounded();
    List<DiskFile> sorted = kept.items().stream().sorted(byPath).toList();
    return new Listing(new Bounded<>(sorted, kept.omitted()), otherFiles.get());
  }
}
