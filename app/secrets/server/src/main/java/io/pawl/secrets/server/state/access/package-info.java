// SPDX-License-Identifier: Apache-2.0
/** The server's own slice, and the guards of its proposals. */
@NullMarked
package io.pawl.secrets.server.state.access;

import org.jspecify.annotations.NullMarked;
