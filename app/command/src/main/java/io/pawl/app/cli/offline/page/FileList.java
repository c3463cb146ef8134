// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.STRONG;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskFile;
import java.util.Comparator;
import java.util.List;

/// Draws a table of the files with their keys. It is sorted by kind, which puts the encrypted files
/// first.
final class FileList {
  private FileList() {}

  static Element draw(Bounded<DiskFile> files) {
    List<DiskFile> byKind =
        files.items().stream().sorted(Comparator.comparing(DiskFile::kind)).toList();
    return new FoldingTable("files", "File", "Kind", "Size", "Protected by")
        .draw(
            new Bounded<>(byKind, files.omitted()),
            file ->
                List.of(
                    path(file.path()),
                    SPAN.with(nameOf(file.kind())),
                    SPAN.with(Words.size(file.bytes())),
                    keysOf(file)));
  }

  static String nameOf(DiskFile.Kind kind) {
    return switch (kind) {
      case LOG_SEGMENT -> "log segment";
      case CONFIGURATION -> "membership file";
      case SNAPSHOT -> "snapshot";
      case STORE -> "store file";
      case METADATA -> "metadata file";
      case OTHER -> "other file";
    };
  }

  /// The storage key encrypts snapshots and stores. Any other key that a file names is a raft key.
  static String purposeOfKeys(DiskFile file) {
    return switch (file.kind()) {
      case SNAPSHOT, STORE -> "storage";
      case LOG_SEGMENT, CONFIGURATION, METADATA, OTHER -> "raft";
    };
  }

  /// Emphasizes the file's name, because many files share a long directory.
  private static Element path(String path) {
    int nameStart = path.lastIndexOf('/') + 1;
    return CODE.with(
        SPAN.styled("note").add(path.substring(0, nameStart)),
        STRONG.with(path.substring(nameStart)));
  }

  private static Element keysOf(DiskFile file) {
    Element keys = SPAN.with();
    file.keys().forEach(id -> keys.add(Labels.key(purposeOfKeys(file), id)).add(" "));
    return keys;
  }
}
