// SPDX-License-Identifier: Apache-2.0
/**
 * Copies secrets and policies from Vault. Start at {@link io.pawl.secrets.plugin.cli.migrate.Pass}.
 */
@NullMarked
package io.pawl.secrets.plugin.cli.migrate;

import org.jspecify.annotations.NullMarked;
