// SPDX-License-Identifier: Apache-2.0
/// Patches to Ratis' threads, timers and class loading.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.runtime;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
