// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.machine.Catalog;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.LogEngine;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * What a node is assembled from, as opposed to how it is {@linkplain NodeSettings configured}.
 *
 * @param release names the application's release in status reports
 * @param catalog the commands and tables of its state machine
 * @param kek opens the key encryption key. The node closes the result
 * @param frontend serves the node's HTTP address
 */
public record Build(
    String release,
    Catalog catalog,
    LogEngine log,
    Supplier<? extends Kek> kek,
    Frontend.Factory frontend,
    InstantSource wallClock) {}
