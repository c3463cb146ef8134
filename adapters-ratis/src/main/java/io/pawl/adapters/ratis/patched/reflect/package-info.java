// SPDX-License-Identifier: Apache-2.0
/**
 * The patches that use Ratis' private fields and methods, through {@link
 * io.pawl.adapters.ratis.internals}. {@link io.pawl.adapters.ratis.patched} lists the defects that
 * they work around.
 */
@NullMarked
package io.pawl.adapters.ratis.patched.reflect;

import org.jspecify.annotations.NullMarked;
