// SPDX-License-Identifier: Apache-2.0
/// The soak test, which looks for slow leaks in a healthy cluster. It uses the campaign's machines,
/// but injects no faults. Start at [io.pawl.campaign.soak.SoakTest].
@NullMarked
package io.pawl.campaign.soak;

import org.jspecify.annotations.NullMarked;
