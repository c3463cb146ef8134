// SPDX-License-Identifier: Apache-2.0
/// Guards what Ratis writes to a member's log, and reads and authenticates those files.
@Internal
@NullMarked
package io.pawl.adapters.ratis.disk;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
