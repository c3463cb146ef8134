// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of a cluster, for property tests of any application on the core. Start
 * at {@link io.pawl.core.simulation.Simulation}.
 */
@NullMarked
package io.pawl.core.simulation;

import org.jspecify.annotations.NullMarked;
