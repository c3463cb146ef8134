// SPDX-License-Identifier: Apache-2.0
/// Patches to Ratis' updater, the thread that delivers committed entries to the state machine.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.updater;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
