// SPDX-License-Identifier: Apache-2.0
/// The transitions that the campaign aims its faults at.
@NullMarked
package io.pawl.campaign.transition;

import org.jspecify.annotations.NullMarked;
