// SPDX-License-Identifier: Apache-2.0
/**
 * The commands for what Vault's API manages: policies, mounts, login methods, roles, groups and
 * transit keys.
 */
@NullMarked
package io.pawl.secrets.plugin.cli.admin;

import org.jspecify.annotations.NullMarked;
