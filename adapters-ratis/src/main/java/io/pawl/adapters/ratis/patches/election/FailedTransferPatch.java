// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Cleans up after a leadership transfer that fails immediately (RATIS-2834). Ratis replies to the
/// request, but keeps the transfer pending and sets no timeout. The leader then refuses every write
/// for the rest of its term.
public final class FailedTransferPatch {
  private FailedTransferPatch() {}

  /// Starts a transfer. By the time that the result completes, the transfer is no longer pending.
  public static CompletableFuture<RaftClientReply> transfer(
      RaftServer.Division division, TransferLeadershipRequest request) throws IOException {
    return division
        .getRaftServer()
        .transferLeadershipAsync(request)
        .whenComplete((_, _) -> clearIfReplied(division));
  }

  /// Clears the pending transfer if it has been replied to. One without a reply belongs to another
  /// request, and is still in progress.
  private static void clearIfReplied(RaftServer.Division division) {
    @SuppressWarnings("unchecked") // The type of its content is not public.
    var pending =
        (AtomicReference<@Nullable Object>)
            RatisField.PENDING_TRANSFER.get(RatisField.TRANSFERS.get(division));
    Object transfer = pending.get();
    if (transfer != null && isReplied(transfer)) {
      pending.compareAndSet(transfer, null);
    }
  }

  private static boolean isReplied(Object transfer) {
    return ((CompletableFuture<?>) RatisField.TRANSFER_REPLY.get(transfer)).isDone();
  }
}
