// SPDX-License-Identifier: Apache-2.0
/**
 * Pawl's own API, see {@code docs/secrets/reference/api.md}. Start at {@link
 * io.pawl.secrets.server.http.v1.NativeApi}.
 */
@NullMarked
package io.pawl.secrets.server.http.v1;

import org.jspecify.annotations.NullMarked;
