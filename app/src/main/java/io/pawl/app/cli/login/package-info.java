// SPDX-License-Identifier: Apache-2.0
/** The commands with which people log in and out. */
@NullMarked
package io.pawl.app.cli.login;

import org.jspecify.annotations.NullMarked;
