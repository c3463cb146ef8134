// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts the requests that the members of an idle cluster send each other. In each period, every
/// member asks the leader to confirm its membership, so those requests serve as the clock.
@Tag("faults")
final class IdleClusterTest {
  private static final int MEMBERS = 3;
  private static final int PERIODS = 3;
  private static final int REQUESTS_PER_ROUND = MEMBERS * (MEMBERS - 1);

  private final List<SlowProxy> httpPorts = new ArrayList<>();

  @TempDir Path home;

  @Test
  void each_member_asks_each_other_member_for_its_status_once_per_period() throws IOException {
    try (ResourceStack proxies = new ResourceStack();
        Nodes nodes = new Nodes(home, MEMBERS)) {
      for (int node = 0; node < MEMBERS; node++) {
        httpPorts.add(proxies.add(SlowProxy.recording(nodes.http(node))));
      }
      String[] peers = httpPorts.stream().map(SlowProxy::address).toArray(String[]::new);
      nodes.startAll(
          node -> nodes.builder(node).advertise(nodes.raft(node), peers[node]).peers(peers));

      // Members survey more often until they have seen each other ready. The limit allows for one
      // more round, because the count starts and ends in the middle of a period.
      Deadline.await(
          () -> "the members send one round of status requests per period",
          () -> countStatusRequests() <= (PERIODS + 1) * REQUESTS_PER_ROUND);
    }
  }

  /// Counts the status requests of the next few periods.
  private int countStatusRequests() {
    int before = count("GET /v1/status");
    int confirmations = count("POST /v1/members") + PERIODS * MEMBERS;
    Deadline.await(() -> count("POST /v1/members") >= confirmations);
    return count("GET /v1/status") - before;
  }

  private int count(String request) {
    return httpPorts.stream().mapToInt(port -> port.timesSeen(Bytes.utf8(request))).sum();
  }
}
