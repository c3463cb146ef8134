// SPDX-License-Identifier: Apache-2.0
/** Runs the classes under test in child processes. */
@NullMarked
package io.pawl.app.harness;

import org.jspecify.annotations.NullMarked;
