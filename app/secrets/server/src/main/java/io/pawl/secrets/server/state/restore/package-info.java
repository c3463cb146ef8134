// SPDX-License-Identifier: Apache-2.0
/** Restoring a backup on a running cluster, as ordinary log entries (ADR 0090). */
@NullMarked
package io.pawl.secrets.server.state.restore;

import org.jspecify.annotations.NullMarked;
