// SPDX-License-Identifier: Apache-2.0
/** Time, threads and randomness, which a simulation replaces. */
@NullMarked
package io.pawl.ports.system;

import org.jspecify.annotations.NullMarked;
