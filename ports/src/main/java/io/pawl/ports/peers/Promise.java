// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.peers;

import io.pawl.domain.log.LogPosition;
import io.pawl.ports.log.Member;
import java.util.List;

/**
 * A member's durable promise never to run again.
 *
 * @param last the end of its log, which no longer changes
 * @param completeLog whether that log has every entry that the member has acknowledged
 * @param recoverers the name of every node that has received the promise
 */
public record Promise(String id, LogPosition last, boolean completeLog, List<String> recoverers) {
  public String node() {
    return Member.nodeOf(id);
  }
}
