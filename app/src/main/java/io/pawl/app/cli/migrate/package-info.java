// SPDX-License-Identifier: Apache-2.0
/** Copies secrets and policies from Vault. Start at {@link io.pawl.app.cli.migrate.Pass}. */
@NullMarked
package io.pawl.app.cli.migrate;

import org.jspecify.annotations.NullMarked;
