// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import io.pawl.domain.machine.LogPosition;
import java.util.List;

/// What a stopped member's log reveals without any key. None of it is authenticated.
///
/// @param last the last readable entry, or the latest snapshot if that is further ahead
/// @param members the latest configuration, committed or not; empty if there is none
/// @param oldMembers the previous configuration during joint consensus; otherwise empty
/// @param isIntact whether the log exists, and has every synced entry that the snapshot lacks
public record LogSummary(
    LogPosition last, List<RaftMember> members, List<RaftMember> oldMembers, boolean isIntact) {}
