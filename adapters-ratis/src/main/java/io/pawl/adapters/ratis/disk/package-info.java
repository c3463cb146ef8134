// SPDX-License-Identifier: Apache-2.0
/// Reads, authenticates and repairs the files of a member's log, and records how far it is synced.
@Internal
@NullMarked
package io.pawl.adapters.ratis.disk;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
