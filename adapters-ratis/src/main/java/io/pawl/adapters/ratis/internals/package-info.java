// SPDX-License-Identifier: Apache-2.0
/** All reflective access to Ratis, which the compiler cannot check. */
@NullMarked
package io.pawl.adapters.ratis.internals;

import org.jspecify.annotations.NullMarked;
