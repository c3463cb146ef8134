// SPDX-License-Identifier: Apache-2.0
/// Sends the leader's entries to its followers, and tracks what they acknowledge.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.replication;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
