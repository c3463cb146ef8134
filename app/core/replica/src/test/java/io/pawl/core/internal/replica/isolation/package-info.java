// SPDX-License-Identifier: Apache-2.0

/// Runs the transcripts of isolation anomalies against real replicas.
@NullMarked
package io.pawl.core.internal.replica.isolation;

import org.jspecify.annotations.NullMarked;
