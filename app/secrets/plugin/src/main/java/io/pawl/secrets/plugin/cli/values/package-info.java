// SPDX-License-Identifier: Apache-2.0
/** The commands that store and read values, and pass them to other programs. */
@NullMarked
package io.pawl.secrets.plugin.cli.values;

import org.jspecify.annotations.NullMarked;
