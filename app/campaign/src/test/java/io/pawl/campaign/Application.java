// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.transition.Transition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What the members of a cluster run. An implementation is public, and has a constructor without
 * parameters.
 *
 * <p>The campaign probes and operates every application through the same HTTP routes: {@code
 * /readyz}, and {@code status}, {@code values/*}, {@code keys}, {@code keys/rewrap} and {@code
 * compaction} below {@code /v1}.
 */
public interface Application {
  /** The word that selects this application in a {@link Scenario}. */
  String name();

  /**
   * Installs the application on every machine, and starts the first member with a database. The
   * others start later, so that faults can strike the first join.
   *
   * @return what the clients do
   */
  List<Workload> start(Testbed cluster) throws IOException;

  /** Returns the transitions that it adds to those which every application goes through. */
  Map<TransitionKind, Transition.Factory> transitions();

  /** Asks a member for a backup in a new file. Returns false if a fault has interrupted that. */
  boolean tryBackUp(Machine source, Path file);
}
