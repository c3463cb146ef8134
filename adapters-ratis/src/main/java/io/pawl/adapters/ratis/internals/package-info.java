// SPDX-License-Identifier: Apache-2.0
/**
 * All reflective access to Ratis, which the compiler cannot check. {@link
 * io.pawl.adapters.ratis.internals.RatisRelease} checks it at startup instead.
 */
@NullMarked
package io.pawl.adapters.ratis.internals;

import org.jspecify.annotations.NullMarked;
