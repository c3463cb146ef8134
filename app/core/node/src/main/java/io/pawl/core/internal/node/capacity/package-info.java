// SPDX-License-Identifier: Apache-2.0
/// Refuses writes before any member runs out of disk space.
@NullMarked
package io.pawl.core.internal.node.capacity;

import org.jspecify.annotations.NullMarked;
