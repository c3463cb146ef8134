// SPDX-License-Identifier: Apache-2.0
/// Starts child processes, partitions them and sends them requests. Other modules share it.
@NullMarked
package io.pawl.core.harness;

import org.jspecify.annotations.NullMarked;
