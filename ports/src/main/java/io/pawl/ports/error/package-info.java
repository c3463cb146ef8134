// SPDX-License-Identifier: Apache-2.0

/** The errors that the implementations of each port report. */
@NullMarked
package io.pawl.ports.error;

import org.jspecify.annotations.NullMarked;
