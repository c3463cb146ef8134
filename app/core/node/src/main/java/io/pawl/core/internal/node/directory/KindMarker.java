// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Records whether a database belongs to an application or to the secret store. A node of the other
 * kind would rebuild the store before it met a log entry that it cannot apply.
 *
 * <p>The record is the name of an empty file, so it has no content that could be damaged. A missing
 * record is written once the member is ready.
 */
record KindMarker(Path directory) {

  /** Returns the recorded kind, unless it is the given one. */
  Optional<String> otherThan(String kind) throws IOException {
    return recorded().stream().filter(name -> !name.equals(kind)).findFirst();
  }

  void set(String kind) throws IOException {
    List<String> recorded = recorded();
    for (String other : recorded) {
      if (!other.equals(kind)) {
        Files.delete(directory.resolve(other));
      }
    }
    if (!recorded.contains(kind)) {
      DurableFile.createDirectories(directory);
      DurableFile.create(directory.resolve(kind), Bytes.EMPTY);
    }
  }

  /** Ignores the files that other programs leave everywhere, such as {@code .DS_Store}. */
  private List<String> recorded() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    return MoreFiles.listFiles(directory).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .filter(name -> name.matches("[a-z-]+"))
        .toList();
  }
}
