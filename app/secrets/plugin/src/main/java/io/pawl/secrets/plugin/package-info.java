// SPDX-License-Identifier: Apache-2.0
/**
 * Assembles the secret store from its features, and adds it to the {@code pawl} command. Start at
 * {@link io.pawl.secrets.plugin.SecretStore}.
 */
@NullMarked
package io.pawl.secrets.plugin;

import org.jspecify.annotations.NullMarked;
