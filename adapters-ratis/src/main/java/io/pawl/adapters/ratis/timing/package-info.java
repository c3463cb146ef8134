// SPDX-License-Identifier: Apache-2.0
/// The log's timeouts, its shared timers, and the detection of slow members.
@Internal
@NullMarked
package io.pawl.adapters.ratis.timing;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
