// SPDX-License-Identifier: Apache-2.0

/**
 * The errors of the server and of each feature. They are part of the API, so that a client can tell
 * them apart without depending on the server.
 */
@NullMarked
package io.pawl.secrets.api.error;

import org.jspecify.annotations.NullMarked;
