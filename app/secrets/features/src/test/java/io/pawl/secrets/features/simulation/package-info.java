// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of a cluster: the real pipeline, services and applier of three members
 * on one thread, over an in-memory log. Start reading at {@code Simulation}.
 */
@NullMarked
package io.pawl.secrets.features.simulation;

import org.jspecify.annotations.NullMarked;
