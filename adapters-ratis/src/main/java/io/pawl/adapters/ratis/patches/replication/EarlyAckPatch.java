// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.adapters.ratis.timing.SharedTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Ensures that a follower acknowledges only entries that are durable in its log. Each group needs
 * its own instance.
 *
 * <p>A Ratis follower acknowledges too early in three cases:
 *
 * <ul>
 *   <li>The leader resends entries on a new connection while the first append is waiting for the
 *       disk. Ratis finds them in memory and acknowledges them immediately. This class waits for
 *       all earlier appends.
 *   <li>Entries overwrite those of a previous leader. Ratis treats them as synced up to the old end
 *       of the log. This class waits for the flush index to reach them.
 *   <li>The follower grants a vote after validating a request but before appending its entries, so
 *       the vote ignores them. This class makes the two steps atomic with respect to votes and
 *       other appends.
 * </ul>
 *
 * <p>In each case a single failure could lose a committed writer registration, which would allow
 * nonce reuse.
 *
 * <p>There is no timeout, because a late acknowledgement is still useful. If the entries have been
 * overwritten in the meantime, the append fails and the leader retries on a new connection.
 */
public final class EarlyAckPatch {
  private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);
  private static final Executor AFTER_POLL_INTERVAL = SharedTimer.after(Duration.ofMillis(1));

  private final Supplier<RaftLog> log;

  /** Replies that are waiting for the log to sync. The keys are arbitrary unique objects. */
  private final ConcurrentMap<Object, CompletableFuture<AppendEntriesReplyProto>> pendingReplies =
      new ConcurrentHashMap<>();

  /** The highest term seen in a request from a leader or candidate. */
  private volatile long highestTerm;

  /** Completes once all appends started so far have finished. */
  @GuardedBy("this")
  private CompletableFuture<?> earlierAppends = DONE;

  public EarlyAckPatch(Supplier<RaftLog> log) {
    this.log = log;
  }

  /** Handles a request from a leader or candidate, excluding other such requests. */
  public synchronized <T> T exclusively(long requestTerm, CheckedSupplier<T, IOException> call)
      throws IOException {
    highestTerm = Math.max(highestTerm, requestTerm);
    return call.get();
  }

  /**
   * Appends entries. The reply completes once they are durable, or fails if they are overwritten
   * first.
   */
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
    Object key = new Object();
    return startAppend(key, request, call)
        .whenComplete((reply, failure) -> pendingReplies.remove(key));
  }

  private synchronized CompletableFuture<AppendEntriesReplyProto> startAppend(
      Object key,
      AppendEntriesRequestProto request,
      CheckedSupplier<CompletableFuture<AppendEntriesReplyProto>, IOException> call)
      throws IOException {
    CompletableFuture<AppendEntriesReplyProto> ratisReply =
        exclusively(request.getLeaderTerm(), call);
    CompletableFuture<?> earlier = earlierAppends;
    earlierAppends = CompletableFuture.allOf(earlier, ratisReply.handle((reply, failure) -> true));
    TermIndex last = last(request);
    CompletableFuture<AppendEntriesReplyProto> pending =
        ratisReply.thenCompose(reply ->
            reply.getResult() == AppendResult.SUCCESS
                ? earlier.thenCompose(done -> whenSynced(last, reply))
                : ratisReply);
    pendingReplies.put(key, pending);
    return pending;
  }

  /**
   * Installs a snapshot chunk. The last chunk replaces the log, after which Ratis never completes
   * some of the pending appends, so this method fails their replies. If the snapshot is declined,
   * they stay pending, and later appends must still wait for them.
   */
  public synchronized InstallSnapshotReplyProto install(
      InstallSnapshotRequestProto request,
      CheckedSupplier<InstallSnapshotReplyProto, IOException> call)
      throws IOException {
    long index = request.getSnapshotChunk().getTermIndex().getIndex();
    boolean mayReplaceLog =
        request.getSnapshotChunk().getDone() && log.get().getSnapshotIndex() < index;
    try {
      return exclusively(request.getLeaderTerm(), call);
    } finally {
      if (mayReplaceLog && log.get().getSnapshotIndex() >= index) {
        earlierAppends = DONE;
        IOException replaced = new IOException("A snapshot replaced the log before it was synced.");
        List.copyOf(pendingReplies.values())
            .forEach(reply -> reply.completeExceptionally(replaced));
      }
    }
  }

  private static TermIndex last(AppendEntriesRequestProto request) {
    LogEntryProto last = request.getEntries(request.getEntriesCount() - 1);
    return TermIndex.valueOf(last.getTerm(), last.getIndex());
  }

  /** Completes with {@code reply} once the log is synced through {@code last}. */
  private CompletableFuture<AppendEntriesReplyProto> whenSynced(
      TermIndex last, AppendEntriesReplyProto reply) {
    RaftLog raftLog = log.get();
    if (!last.equals(raftLog.getTermIndex(last.getIndex()))) {
      return CompletableFuture.failedFuture(
          new IOException("Entry " + last + " is no longer in the log."));
    }
    return raftLog.getFlushIndex() >= last.getIndex()
        ? CompletableFuture.completedFuture(reply)
        : DONE.thenComposeAsync(done -> whenSynced(last, reply), AFTER_POLL_INTERVAL);
  }
}
