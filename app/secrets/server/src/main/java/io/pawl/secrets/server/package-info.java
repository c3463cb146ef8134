// SPDX-License-Identifier: Apache-2.0
/** A member's APIs, without any feature. Start at {@link io.pawl.secrets.server.Server}. */
@NullMarked
package io.pawl.secrets.server;

import org.jspecify.annotations.NullMarked;
