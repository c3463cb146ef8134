// SPDX-License-Identifier: Apache-2.0
/** A node's metrics, in the format of Prometheus. */
@NullMarked
package io.pawl.app.server.metrics;

import org.jspecify.annotations.NullMarked;
