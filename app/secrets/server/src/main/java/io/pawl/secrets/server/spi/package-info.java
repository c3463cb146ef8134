// SPDX-License-Identifier: Apache-2.0
/** How a feature plugs into the server. */
@NullMarked
package io.pawl.secrets.server.spi;

import org.jspecify.annotations.NullMarked;
