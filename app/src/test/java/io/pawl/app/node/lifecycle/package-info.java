// SPDX-License-Identifier: Apache-2.0
/** Tests the lifecycle without any I/O, mostly in a {@code Simulation} of a whole cluster. */
@NullMarked
package io.pawl.app.node.lifecycle;

import org.jspecify.annotations.NullMarked;
