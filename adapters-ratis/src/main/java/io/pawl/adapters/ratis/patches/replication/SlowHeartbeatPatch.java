// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.common.util.concurrent.ForwardingExecutorService;
import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;

/// Lets a follower reply to a heartbeat on the thread that received it. Ratis hands every reply to
/// its server executor. That delays reads, because the leader waits for a heartbeat's reply before
/// it serves one. This class wraps the executor, and runs a heartbeat's tasks directly.
///
/// Replies to entries still need the handoff. They become ready on the thread that writes the log,
/// which must not wait for the log's lock.
public final class SlowHeartbeatPatch extends ForwardingExecutorService {
  /// Whether the request that this thread is handling is a heartbeat.
  private static final ScopedValue<Boolean> IS_HEARTBEAT = ScopedValue.newInstance();

  private final ExecutorService pool;

  private SlowHeartbeatPatch(ExecutorService pool) {
    this.pool = pool;
  }

  /// Wraps the server executor of a division that has not started yet.
  public static void install(RaftServer.Division division) {
    ExecutorService pool = (ExecutorService) RatisField.SERVER_EXECUTOR.get(division);
    RatisField.SERVER_EXECUTOR.set(division, new SlowHeartbeatPatch(pool));
  }

  /// Passes a request to the server. The calling thread must be allowed to block.
  public static CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, AppendEntriesRequestProto request) throws IOException {
    return ScopedValue.where(IS_HEARTBEAT, request.getEntriesCount() == 0)
        .call(() -> server.appendEntriesAsync(request));
  }

  @Override
  protected ExecutorService delegate() {
    return pool;
  }

  @Override
  public void execute(Runnable task) {
    if (IS_HEARTBEAT.orElse(false)) {
      task.run();
    } else {
      pool.execute(task);
    }
  }
}
