// SPDX-License-Identifier: Apache-2.0
/// Takes, stores and verifies the snapshots that replace purged entries.
@Internal
@NullMarked
package io.pawl.adapters.ratis.snapshot;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
