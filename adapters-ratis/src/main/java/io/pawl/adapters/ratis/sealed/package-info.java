// SPDX-License-Identifier: Apache-2.0
/**
 * Encrypts the entries of the Raft log, and binds each to its position (ADR 0053) and its history
 * (ADR 0087).
 */
@NullMarked
package io.pawl.adapters.ratis.sealed;

import org.jspecify.annotations.NullMarked;
