// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of a cluster, for property tests of any application on the core. Start
 * at {@link io.pawl.app.simulation.Simulation}.
 */
@NullMarked
package io.pawl.app.simulation;

import org.jspecify.annotations.NullMarked;
