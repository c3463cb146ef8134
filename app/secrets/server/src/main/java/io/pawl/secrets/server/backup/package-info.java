// SPDX-License-Identifier: Apache-2.0
/** Reads a backup as a client uploads it. */
@NullMarked
package io.pawl.secrets.server.backup;

import org.jspecify.annotations.NullMarked;
