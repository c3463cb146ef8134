// SPDX-License-Identifier: Apache-2.0
/**
 * The secret store's subcommands, which {@link io.pawl.secrets.plugin.cli.SecretStorePlugin} lists.
 */
@NullMarked
package io.pawl.secrets.plugin.cli;

import org.jspecify.annotations.NullMarked;
