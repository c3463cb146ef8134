// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// How a [FakeFollower] receives snapshots. It accepts every chunk, unless told otherwise.
final class FakeSnapshotService {
  private final List<Transfer> transfers = new ArrayList<>();
  private final List<SnapshotChunkProto> chunks = new ArrayList<>();
  private Predicate<SnapshotChunkProto> isIgnored = chunk -> false;
  private InstallSnapshotResult result = InstallSnapshotResult.SUCCESS;
  private volatile Duration firstChunkDelay = Duration.ZERO;

  /// From now on, never replies to the matching chunks.
  synchronized void ignore(Predicate<SnapshotChunkProto> matching) {
    isIgnored = matching;
  }

  /// Makes the first chunk of every transfer arrive late.
  void delayFirstChunk(Duration delay) {
    firstChunkDelay = delay;
  }

  synchronized void replyWith(InstallSnapshotResult reply) {
    result = reply;
  }

  /// Fails the open streams as a connection reset does, and replies on those that follow.
  synchronized void reset() {
    isIgnored = chunk -> false;
    transfers.stream().filter(transfer -> transfer.isOpen).forEach(Transfer::fail);
  }

  /// Returns the chunks of all transfers, in the order in which they arrived.
  synchronized List<SnapshotChunkProto> chunks() {
    return List.copyOf(chunks);
  }

  synchronized boolean hasLastChunk() {
    return chunks.stream().anyMatch(SnapshotChunkProto::getDone);
  }

  /// Returns the number of transfers that have started.
  synchronized int transfers() {
    return transfers.size();
  }

  synchronized StreamObserver<InstallSnapshotRequestProto> open(
      StreamObserver<InstallSnapshotReplyProto> replies) {
    Transfer transfer = new Transfer(replies);
    transfers.add(transfer);
    return transfer;
  }

  private final class Transfer implements StreamObserver<InstallSnapshotRequestProto> {
    private final StreamObserver<InstallSnapshotReplyProto> replies;
    private boolean isOpen = true;
    private boolean owesReplies;

    Transfer(StreamObserver<InstallSnapshotReplyProto> replies) {
      this.replies = replies;
    }

    void fail() {
      isOpen = false;
      replies.onError(Status.UNAVAILABLE.asRuntimeException());
    }

    @Override
    public void onNext(InstallSnapshotRequestProto request) {
      if (request.getSnapshotChunk().getRequestIndex() == 0) {
        Uninterruptibles.sleepUninterruptibly(firstChunkDelay);
      }
      synchronized (FakeSnapshotService.this) {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        chunks.add(chunk);
        owesReplies |= isIgnored.test(chunk);
        if (isOpen && !owesReplies) {
          replies.onNext(
              InstallSnapshotReplyProto.newBuilder()
                  .setTerm(request.getLeaderTerm())
                  .setRequestIndex(chunk.getRequestIndex())
                  .setResult(result)
                  .build());
        }
      }
    }

    @Override
    public void onError(Throwable cancellation) {
      synchronized (FakeSnapshotService.this) {
        isOpen = false;
      }
    }

    @Override
    public void onCompleted() {
      synchronized (FakeSnapshotService.this) {
        if (isOpen && !owesReplies) {
          isOpen = false;
          replies.onCompleted();
        }
      }
    }
  }
}
