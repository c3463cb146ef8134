// SPDX-License-Identifier: Apache-2.0
/// Patches to how Ratis writes and reads its log and its vote.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.log;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
