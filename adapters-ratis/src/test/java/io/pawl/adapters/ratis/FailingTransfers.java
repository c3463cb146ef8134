// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static com.google.common.util.concurrent.MoreExecutors.newDirectExecutorService;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;

/// While this is open, a leadership transfer fails at once if the successor is up to date, but
/// cannot be asked to start an election. Ratis asks on another thread, and normally looks for a
/// failure before that thread has finished. This class makes it lose that race.
final class FailingTransfers implements AutoCloseable {
  private final RaftServer.Division leader;
  private final Object executor;

  FailingTransfers(RaftServer.Division leader) {
    this.leader = leader;
    this.executor = RatisField.SERVER_EXECUTOR.get(leader);
    RatisField.SERVER_EXECUTOR.set(leader, newDirectExecutorService());
  }

  /// Requests a transfer from Ratis itself, without Pawl's patch.
  RaftClientReply requestUnpatched(RaftPeerId successor) throws IOException {
    var request =
        new TransferLeadershipRequest(
            ClientId.randomId(),
            leader.getId(),
            TestCluster.GROUP,
            CallId.getAndIncrement(),
            successor,
            /* timeoutMs= */ 1);
    return Deadline.join(leader.getRaftServer().transferLeadershipAsync(request));
  }

  @Override
  public void close() {
    RatisField.SERVER_EXECUTOR.set(leader, executor);
  }
}
