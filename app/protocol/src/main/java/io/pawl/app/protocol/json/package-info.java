// SPDX-License-Identifier: Apache-2.0
/**
 * JSON binding for the client and the server. Start with {@link io.pawl.app.protocol.json.Json}.
 */
@NullMarked
package io.pawl.app.protocol.json;

import org.jspecify.annotations.NullMarked;
