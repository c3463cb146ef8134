// SPDX-License-Identifier: Apache-2.0
/// Authenticates the entries of the Raft log, and binds each to its position and its history (ADR
/// 0087).
@Internal
@NullMarked
package io.pawl.adapters.ratis.authentication;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
