// SPDX-License-Identifier: Apache-2.0
/** The ports that the server needs beyond those of the core. */
@NullMarked
package io.pawl.app.server.ports;

import org.jspecify.annotations.NullMarked;
