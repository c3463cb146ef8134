// SPDX-License-Identifier: Apache-2.0
/// Decides when a member may vote or stand for election, and how long it waits for votes.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.election;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
