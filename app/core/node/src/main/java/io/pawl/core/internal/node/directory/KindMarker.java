// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import io.pawl.core.internal.protocol.DatabaseKind;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Records the {@link DatabaseKind} of a data directory. Without it, a node would rebuild the store
 * of another kind of database before it met a log entry that it cannot apply.
 *
 * <p>The record is the name of an empty file, so it has no content that could be damaged. A missing
 * record is written once the member is ready.
 */
record KindMarker(Path directory) {

  void set() throws IOException {
    List<String> recorded = recorded();
    for (String other : recorded) {
      if (!other.equals(DatabaseKind.NAME)) {
        Files.delete(directory.resolve(other));
      }
    }
    if (!recorded.contains(DatabaseKind.NAME)) {
      DurableFile.createDirectories(directory);
      DurableFile.create(directory.resolve(DatabaseKind.NAME), Bytes.EMPTY);
    }
  }

  /** Ignores the files that other programs leave everywhere, such as {@code .DS_Store}. */
  List<String> recorded() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    return MoreFiles.listFiles(directory).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .filter(name -> name.matches("[a-z-]+"))
        .toList();
  }
}
