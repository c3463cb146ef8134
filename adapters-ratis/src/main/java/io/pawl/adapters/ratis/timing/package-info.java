// SPDX-License-Identifier: Apache-2.0
/** Decides what is too slow. Nothing here reads a clock or depends on Ratis. */
@NullMarked
package io.pawl.adapters.ratis.timing;

import org.jspecify.annotations.NullMarked;
