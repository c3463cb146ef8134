// SPDX-License-Identifier: Apache-2.0
/**
 * What the secret store's subcommands share. Start at {@link
 * io.pawl.secrets.plugin.cli.command.SecretStoreCommand}.
 */
@NullMarked
package io.pawl.secrets.plugin.cli.command;

import org.jspecify.annotations.NullMarked;
