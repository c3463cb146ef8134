// SPDX-License-Identifier: Apache-2.0
/// The clients of the campaign, and the properties that must hold after every fault.
@NullMarked
package io.pawl.campaign.check;

import org.jspecify.annotations.NullMarked;
