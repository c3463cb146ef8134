// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.machine.State;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The only state that a route can see. The member may lag, so the pipeline repeats each lookup
 * whenever it authorizes the request, and routes it again if a result differs.
 */
public final class MountLookup {
  private final State state;
  private final Map<String, Optional<Mount>> results = new HashMap<>();

  /** The rules version at the first lookup. Probes do no lookup, so they need no readable state. */
  private long rulesVersion;

  MountLookup(State state) {
    this.state = state;
  }

  /**
   * The mount that serves a path, such as {@code secret/data/db}, without its settings. Only the
   * operations that {@linkplain Context#lookUpMount ask for those} are affected when they change.
   */
  public Optional<Mount> covering(String path) {
    if (results.isEmpty()) {
      rulesVersion = Rules.version(state);
    }
    return results.computeIfAbsent(path, unused -> find(path, state));
  }

  private static Optional<Mount> find(String path, State state) {
    return MountTable.covering(state, path).map(mount -> mount.with(Mount.Settings.UNSET));
  }

  /**
   * A premise for each mount that was found. A path without a mount needs none, because it accepts
   * writes only if nothing can ever be mounted there.
   */
  Stream<Premise> premises() {
    return results.values().stream().flatMap(Optional::stream).map(Premise.Mounted::of);
  }

  boolean isCurrentIn(State current) {
    return results.isEmpty()
        || Rules.version(current) == rulesVersion
        || results.entrySet().stream()
            .allMatch(result -> find(result.getKey(), current).equals(result.getValue()));
  }
}
