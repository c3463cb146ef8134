// SPDX-License-Identifier: Apache-2.0
/** Tokens and their lifetimes. */
@NullMarked
package io.pawl.secrets.server.state.token;

import org.jspecify.annotations.NullMarked;
