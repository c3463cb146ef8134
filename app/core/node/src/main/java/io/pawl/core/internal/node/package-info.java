// SPDX-License-Identifier: Apache-2.0
/** Runs an application on the core. Start with {@link io.pawl.core.internal.node.Node}. */
@NullMarked
package io.pawl.core.internal.node;

import org.jspecify.annotations.NullMarked;
