// SPDX-License-Identifier: Apache-2.0
/// Patches to the transfer of snapshots.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
