// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.Problem;
import io.pawl.ports.log.Member;
import org.junit.jupiter.api.Test;

final class HttpPeersTest {
  /** Pawl 1.0 lets a member advertise such an address. */
  @Test
  void a_member_with_an_invalid_address_counts_as_unreachable() {
    HttpPeers peers = new HttpPeers(null, Problem.NODE_SENTINELS);
    Member member = new Member("n1-00000001", "127.0.0.1:7001", "pawl_1:8001");

    assertThat(peers.status(member)).isCompletedExceptionally();
    assertThat(peers.digest(member, 1)).isCompletedExceptionally();
  }
}
