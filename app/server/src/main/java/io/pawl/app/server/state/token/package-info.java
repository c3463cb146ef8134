// SPDX-License-Identifier: Apache-2.0
/** Tokens and their lifetimes. */
@NullMarked
package io.pawl.app.server.state.token;

import org.jspecify.annotations.NullMarked;
