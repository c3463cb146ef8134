// SPDX-License-Identifier: Apache-2.0
/// A deterministic simulation of a cluster, for property tests of any application on Pawl. Start at
/// [io.pawl.core.simulation.Simulation].
@Api(Audience.TESTS)
@NullMarked
package io.pawl.core.simulation;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import org.jspecify.annotations.NullMarked;
