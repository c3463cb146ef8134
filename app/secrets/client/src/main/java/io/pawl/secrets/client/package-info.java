// SPDX-License-Identifier: Apache-2.0
/**
 * The Java client, which the CLI also uses. Start with {@link io.pawl.secrets.client.PawlClient}.
 */
@NullMarked
package io.pawl.secrets.client;

import org.jspecify.annotations.NullMarked;
