// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.settings;

import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.LogEngine;
import java.time.InstantSource;
import java.util.function.Supplier;

/// What a node is assembled from, as opposed to how it is [configured][NodeSettings].
///
/// @param release names the application's release in status reports
/// @param kek opens the key encryption key. The node closes the result
/// @param servesOperators whether the node accepts the requests of operators
public record Dependencies(
    String release,
    LogEngine log,
    Supplier<? extends Kek> kek,
    boolean servesOperators,
    InstantSource wallClock) {

  /// Checks that the libraries can run, before any file is created.
  public void check(NodeSettings settings) {
    log.check();
    settings.engine().check();
  }
}
