// SPDX-License-Identifier: Apache-2.0
/**
 * The part of Vault's API that Pawl serves. Start at {@link
 * io.pawl.app.server.http.vault.VaultApi}.
 */
@NullMarked
package io.pawl.app.server.http.vault;

import org.jspecify.annotations.NullMarked;
