// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import io.pawl.domain.machine.LogPosition;

/// The first member of a recovered cluster, which an [Effect.Replay] has built.
///
/// @param applied the last entry that has changed the new member's state
/// @param isComplete false if the replay stopped at damage
public record Rebuilt(MemberIdentity first, LogPosition applied, boolean isComplete) {}
