// SPDX-License-Identifier: Apache-2.0
/// Runs `pawl` in child processes.
@NullMarked
package io.pawl.app.harness;

import org.jspecify.annotations.NullMarked;
