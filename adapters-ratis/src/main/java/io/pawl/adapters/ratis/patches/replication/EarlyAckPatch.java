// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;

/// Ensures that a follower acknowledges only entries that are durable in its log. Each Raft group
/// needs its own instance.
///
/// A Ratis follower acknowledges too early in three cases:
///
/// - The leader resends entries on a new connection while the first append is waiting for the disk.
///   Ratis finds them in memory and acknowledges them immediately. This class waits for all earlier
///   appends.
/// - Entries overwrite those of a previous leader. Ratis treats them as synced up to the old end of
///   the log. This class waits for the flush index to reach them.
/// - The follower grants a vote after validating a request but before appending its entries, so the
///   vote ignores them. This class makes the two steps atomic with respect to votes and other
///   appends.
///
/// In each case a single failure could lose a committed writer registration, which would allow
/// nonce reuse.
///
/// There is no timeout, because a late acknowledgement is still useful. If the entries have been
/// overwritten in the meantime, the append fails and the leader retries on a new connection.
public final class EarlyAckPatch {
  private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);
  private static final Executor AFTER_POLL_INTERVAL = SharedTimer.after(Duration.ofMillis(1));

  private final Supplier<RaftLog> log;

  /// The highest term seen in a request from a leader or candidate.
  private volatile long highestTerm;

  /// Completes once all appends started so far have finished.
  @GuardedBy("this")
  private CompletableFuture<?> earlierAppends = DONE;

  public EarlyAckPatch(Supplier<RaftLog> log) {
    this.log = log;
  }

  /// Handles a request from a leader or candidate under this object's lock, so that appends, votes
  /// and snapshot chunks do not overlap.
  public synchronized <T> T exclusively(long requestTerm, CheckedSupplier<T, IOException> call)
      throws IOException {
    highestTerm = Math.max(highestTerm, requestTerm);
    return call.get();
  }

  /// Appends entries. The reply completes once they are durable, or fails if they are overwritten
  /// first.
  ///
  /// @param call passes the request to Ratis
  public CompletableFuture<AppendEntriesReplyProto> append(
      AppendEntriesRequestProto request,
      CheckedSupplier<CompletableFuture<AppendEntriesReplyProto>, IOException> call)
      throws IOException {
    if (request.getEntriesCount() == 0) {
      // A heartbeat acknowledges no entries. Unless it starts a new term it skips the lock, which
      // an append may hold while waiting for the disk.
      return request.getLeaderTerm() <= highestTerm
          ? call.get()
          : exclusively(request.getLeaderTerm(), call);
    }
    return startAppend(request, call);
  }

  private synchronized CompletableFuture<AppendEntriesReplyProto> startAppend(
      AppendEntriesRequestProto request,
      CheckedSupplier<CompletableFuture<AppendEntriesReplyProto>, IOException> call)
      throws IOException {
    CompletableFuture<AppendEntriesReplyProto> ratisReply =
        exclusively(request.getLeaderTerm(), call);
    CompletableFuture<?> earlier = earlierAppends;
    // Later appends wait for this one to end, but must not fail with it.
    CompletableFuture<?> ended = ratisReply.handle((_, _) -> true);
    earlierAppends = CompletableFuture.allOf(earlier, ended);
    TermIndex last = TermIndex.valueOf(request.getEntriesList().getLast());
    return ratisReply.thenCompose(reply ->
        reply.getResult() == AppendResult.SUCCESS
            ? earlier.thenCompose(_ -> whenSynced(last, reply))
            : ratisReply);
  }

  /// Completes with `reply` once the log is synced through `last`. It polls the flush index.
  private CompletableFuture<AppendEntriesReplyProto> whenSynced(
      TermIndex last, AppendEntriesReplyProto reply) {
    RaftLog raftLog = log.get();
    if (!last.equals(raftLog.getTermIndex(last.getIndex()))) {
      return CompletableFuture.failedFuture(
          new IOException("Entry " + last + " is no longer in the log."));
    }
    return raftLog.getFlushIndex() >= last.getIndex()
        ? CompletableFuture.completedFuture(reply)
        : DONE.thenComposeAsync(_ -> whenSynced(last, reply), AFTER_POLL_INTERVAL);
  }
}
