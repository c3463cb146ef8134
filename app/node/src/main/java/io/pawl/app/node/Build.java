// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import io.pawl.app.server.spi.Feature;
import io.pawl.domain.machine.Catalog;
import io.pawl.ports.log.LogEngine;
import java.util.List;

/**
 * What a node is assembled from, as opposed to how it is {@linkplain NodeSettings configured}.
 *
 * @param release such as {@code 2.0.0}
 * @param catalog has the slices of the server and of the features
 */
public record Build(String release, List<Feature> features, Catalog catalog, LogEngine log) {}
