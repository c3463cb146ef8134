// SPDX-License-Identifier: Apache-2.0
/**
 * The patches that reach into Ratis by reflection, which the compiler cannot check after an
 * upgrade. {@link io.pawl.adapters.ratis.patched} lists the defects that they work around.
 */
@NullMarked
package io.pawl.adapters.ratis.patched.reflect;

import org.jspecify.annotations.NullMarked;
