// SPDX-License-Identifier: Apache-2.0
/** A node's metrics, in the format of Prometheus. */
@NullMarked
package io.pawl.secrets.server.metrics;

import org.jspecify.annotations.NullMarked;
