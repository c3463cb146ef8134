// SPDX-License-Identifier: Apache-2.0
/**
 * The fault campaign. A seeded {@link io.pawl.secrets.plugin.campaign.Schedule} decides which
 * faults strike which members during which transitions. Start at {@link
 * io.pawl.secrets.plugin.campaign.Trial}, which runs one round.
 */
@NullMarked
package io.pawl.secrets.plugin.campaign;

import org.jspecify.annotations.NullMarked;
