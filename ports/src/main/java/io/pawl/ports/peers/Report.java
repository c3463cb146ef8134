// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import io.pawl.ports.log.RaftMember;
import java.util.Optional;

/// What a member has reported about itself.
///
/// @param status empty if it is unreachable, or its address now belongs to another member
public record Report(RaftMember member, Optional<MemberStatus> status) {}
