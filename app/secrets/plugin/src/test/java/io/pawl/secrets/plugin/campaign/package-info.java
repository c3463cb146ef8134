// SPDX-License-Identifier: Apache-2.0
/**
 * What the secret store adds to the fault campaign: its process, workloads and transitions. Start
 * at {@link io.pawl.secrets.plugin.campaign.SecretStoreApplication}.
 */
@NullMarked
package io.pawl.secrets.plugin.campaign;

import org.jspecify.annotations.NullMarked;
