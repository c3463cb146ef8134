// SPDX-License-Identifier: Apache-2.0
/// Carries proposals, reads and membership changes to the leader, and executes them there.
@Internal
@NullMarked
package io.pawl.adapters.ratis.relay;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
