// SPDX-License-Identifier: Apache-2.0
/**
 * The HTTP server: connections, limits and routing. Start at {@link
 * io.pawl.secrets.server.http.Router}. The two APIs are in {@code v1} and {@code vault}.
 */
@NullMarked
package io.pawl.secrets.server.http;

import org.jspecify.annotations.NullMarked;
