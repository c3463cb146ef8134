// SPDX-License-Identifier: Apache-2.0
/** All reflective access to Ratis, which {@link RatisRelease} checks at startup. */
@NullMarked
package io.pawl.adapters.ratis.reflection;

import org.jspecify.annotations.NullMarked;
