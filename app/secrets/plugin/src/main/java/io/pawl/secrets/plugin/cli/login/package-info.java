// SPDX-License-Identifier: Apache-2.0
/** The commands with which people log in and out. */
@NullMarked
package io.pawl.secrets.plugin.cli.login;

import org.jspecify.annotations.NullMarked;
