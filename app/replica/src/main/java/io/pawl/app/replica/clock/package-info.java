// SPDX-License-Identifier: Apache-2.0
/** The time that requests rely on, and the checks that decide whether it can be trusted. */
@NullMarked
package io.pawl.app.replica.clock;

import org.jspecify.annotations.NullMarked;
