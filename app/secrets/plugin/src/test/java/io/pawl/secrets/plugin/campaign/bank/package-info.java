// SPDX-License-Identifier: Apache-2.0
/** A small application on the core, which the campaign can run in place of the secret store. */
@NullMarked
package io.pawl.secrets.plugin.campaign.bank;

import org.jspecify.annotations.NullMarked;
