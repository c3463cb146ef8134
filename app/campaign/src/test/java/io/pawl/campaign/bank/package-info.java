// SPDX-License-Identifier: Apache-2.0
/// A small application on Pawl, for the campaign to run.
@NullMarked
package io.pawl.campaign.bank;

import org.jspecify.annotations.NullMarked;
