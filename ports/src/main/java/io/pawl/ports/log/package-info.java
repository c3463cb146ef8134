// SPDX-License-Identifier: Apache-2.0
/// The ports around consensus. A [io.pawl.ports.log.LogEngine] starts a member's log, which drives
/// an [io.pawl.ports.log.Applier], and compacts itself with [io.pawl.ports.log.Snapshots].
@Internal
@NullMarked
package io.pawl.ports.log;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
