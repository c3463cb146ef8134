// SPDX-License-Identifier: Apache-2.0
/** The time that requests rely on, and the checks that decide whether it can be trusted. */
@NullMarked
package io.pawl.core.internal.replica.clock;

import org.jspecify.annotations.NullMarked;
