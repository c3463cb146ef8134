// SPDX-License-Identifier: Apache-2.0
/** Runs an application on the core. Start with {@link io.pawl.app.node.Node}. */
@NullMarked
package io.pawl.app.node;

import org.jspecify.annotations.NullMarked;
