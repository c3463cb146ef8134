// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import com.google.common.io.MoreFiles;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the member of a data directory whose manifest is damaged or missing. */
final class LostIdentity {
  private LostIdentity() {}

  /**
   * Returns the newest member that has been part of a cluster. It has no fingerprint, so it counts
   * as a copy, and never runs under its id again.
   */
  static Optional<MemberIdentity> find(Layout layout, LogEngine logs) throws IOException {
    List<Path> newestFirst =
        MoreFiles.listFiles(layout.created()).stream()
            .sorted(Comparator.comparingLong((Path it) -> it.toFile().lastModified()).reversed())
            .toList();
    for (Path marker : newestFirst) {
      String id = String.valueOf(marker.getFileName());
      Optional<? extends LogFiles> log =
          logs.findIn(layout.log(id))
              .filter(it -> MemberIdentity.isValidId(id) && !it.summarize().members().isEmpty());
      if (log.isPresent()) {
        return Optional.of(
            new MemberIdentity(
                id,
                log.get().cluster().toString(),
                /* bootstrapper= */ false,
                /* accepted= */ true,
                /* listen= */ "",
                /* fingerprint= */ "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
      }
    }
    return Optional.empty();
  }
}
