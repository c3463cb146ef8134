// SPDX-License-Identifier: Apache-2.0
/**
 * Wires up and starts a node, and manages its data directory. Start with {@link
 * io.pawl.app.node.Node}.
 */
@NullMarked
package io.pawl.app.node;

import org.jspecify.annotations.NullMarked;
