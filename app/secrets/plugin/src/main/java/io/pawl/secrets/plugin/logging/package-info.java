// SPDX-License-Identifier: Apache-2.0
/** Writes the server log: one line per event, rate-limited, and without ever blocking a node. */
@NullMarked
package io.pawl.secrets.plugin.logging;

import org.jspecify.annotations.NullMarked;
