// SPDX-License-Identifier: Apache-2.0
/**
 * Encrypts the entries of the Raft log, and binds each to its position (ADR 0053) and its history
 * (ADR 0087).
 */
@Internal
@NullMarked
package io.pawl.adapters.ratis.sealed;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
