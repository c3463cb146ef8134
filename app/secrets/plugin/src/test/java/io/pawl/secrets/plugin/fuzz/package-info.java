// SPDX-License-Identifier: Apache-2.0
/**
 * Fuzzing. Start at {@link io.pawl.secrets.plugin.fuzz.Target}. The target for a package-private
 * decoder is in that decoder's package.
 */
@NullMarked
package io.pawl.secrets.plugin.fuzz;

import org.jspecify.annotations.NullMarked;
