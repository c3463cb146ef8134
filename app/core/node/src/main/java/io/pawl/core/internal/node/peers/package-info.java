// SPDX-License-Identifier: Apache-2.0
/** Sends and serves the HTTP requests between members. */
@NullMarked
package io.pawl.core.internal.node.peers;

import org.jspecify.annotations.NullMarked;
