// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.State;
import io.pawl.domain.mount.Mount;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The only state that a route can see. The member may lag, so the pipeline repeats each lookup
 * whenever it authorizes the request, and routes it again if a result differs.
 */
public final class MountLookup {
  private final State state;
  private final long rulesVersion;
  private final Map<String, Optional<Mount>> results = new HashMap<>();

  MountLookup(State state) {
    this.state = state;
    this.rulesVersion = state.rulesVersion();
  }

  /** The mount that serves a path, such as {@code secret/data/db}. */
  public Optional<Mount> covering(String path) {
    return results.computeIfAbsent(path, state.mounts()::covering);
  }

  boolean isCurrentIn(State current) {
    return results.isEmpty()
        || current.rulesVersion() == rulesVersion
        || results.entrySet().stream()
            .allMatch(
                result -> current.mounts().covering(result.getKey()).equals(result.getValue()));
  }
}
