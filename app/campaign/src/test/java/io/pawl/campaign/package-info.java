// SPDX-License-Identifier: Apache-2.0
/// The fault campaign. A seeded [io.pawl.campaign.Schedule] decides which faults strike which
/// members during which transitions. Start at [io.pawl.campaign.Trial], which runs one round.
@NullMarked
package io.pawl.campaign;

import org.jspecify.annotations.NullMarked;
