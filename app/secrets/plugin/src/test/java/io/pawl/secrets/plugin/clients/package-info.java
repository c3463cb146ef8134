// SPDX-License-Identifier: Apache-2.0
/** Runs Vault's real clients against one shared cluster. See {@code docs/design/testing.md}. */
@NullMarked
package io.pawl.secrets.plugin.clients;

import org.jspecify.annotations.NullMarked;
