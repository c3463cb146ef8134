// SPDX-License-Identifier: Apache-2.0
/** Refuses writes before any member runs out of disk space or memory. */
@NullMarked
package io.pawl.core.internal.node.capacity;

import org.jspecify.annotations.NullMarked;
