// SPDX-License-Identifier: Apache-2.0
/**
 * Fuzzing. Start at {@link io.pawl.app.fuzz.Target}. The target for a package-private decoder is in
 * that decoder's package.
 */
@NullMarked
package io.pawl.app.fuzz;

import org.jspecify.annotations.NullMarked;
