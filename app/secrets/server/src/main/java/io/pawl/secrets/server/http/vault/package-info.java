// SPDX-License-Identifier: Apache-2.0
/**
 * The part of Vault's API that Pawl serves. Start at {@link
 * io.pawl.secrets.server.http.vault.VaultApi}.
 */
@NullMarked
package io.pawl.secrets.server.http.vault;

import org.jspecify.annotations.NullMarked;
