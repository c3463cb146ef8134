// SPDX-License-Identifier: Apache-2.0
/** The Java client, which the CLI also uses. Start with {@link io.pawl.app.client.PawlClient}. */
@NullMarked
package io.pawl.app.client;

import org.jspecify.annotations.NullMarked;
