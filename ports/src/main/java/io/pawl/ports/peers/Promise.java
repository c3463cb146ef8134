// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.RaftMember;
import java.util.List;

/// A member's durable promise never to take part in its old cluster again. A node collects these
/// promises before it recovers a cluster that has lost its quorum.
///
/// @param id the member's id
/// @param last the end of its log, which no longer changes
/// @param completeLog whether that log has every entry that the member has acknowledged
/// @param recoverers the name of every node that has received the promise
public record Promise(String id, LogPosition last, boolean completeLog, List<String> recoverers) {
  public String node() {
    return RaftMember.nodeOf(id);
  }
}
