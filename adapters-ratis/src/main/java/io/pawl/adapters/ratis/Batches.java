// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.domain.Command;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Undo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Lets requests share log entries, and so the cost of a round through the cluster. One entry is
 * pending at a time. Requests that arrive meanwhile wait, and form the next one. A request that
 * arrives when nothing is pending is appended at once.
 *
 * <p>Thread-safe. No request joins an entry that was already appended.
 */
final class Batches {
  static final int WAITING_MAX = 4096;

  /** A request that weighs more has an entry for itself. */
  private static final int SHARED_MAX = 1 << 20;

  /** Each change of a value also rewrites its history. */
  private static final int CHANGE_WEIGHT = 1 << 8;

  /** Each change of access rewrites the rules of a name. */
  private static final int ACCESS_WEIGHT = 1 << 14;

  /** What Ratis adds to an entry. */
  private static final int OVERHEAD_MAX = 1 << 10;

  /** A request is in memory about four times while it is appended. */
  private static final long HEAP_PART = 16;

  private static final long BYTES_MIN = 32L << 20;

  private final Function<ByteString, CompletableFuture<List<Result>>> log;
  private final long bytesMax = Math.max(BYTES_MIN, Runtime.getRuntime().maxMemory() / HEAP_PART);

  @GuardedBy("this")
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private long waitingBytes;

  @GuardedBy("this")
  private boolean isPending;

  private record Waiting(ByteString request, int weight, CompletableFuture<Result> result) {}

  /**
   * @param log appends an entry. Its future has a result for each request, or fails
   */
  Batches(Function<ByteString, CompletableFuture<List<Result>>> log) {
    this.log = log;
  }

  /** Refuses the request with {@code OVERLOADED} if too many others are waiting. */
  CompletableFuture<Result> submit(Proposal request) {
    ByteString bytes = UnsafeByteOperations.unsafeWrap(Proposal.encode(List.of(request)).toArray());
    if (bytes.size() > RatisSettings.ENTRY_MAX - OVERHEAD_MAX) {
      return refused(
          Sentinel.LOG_ENTRY_TOO_LARGE, "The request has %s bytes.".formatted(bytes.size()));
    }
    Waiting added =
        new Waiting(bytes, bytes.size() + weight(request.command()), new CompletableFuture<>());
    synchronized (this) {
      if (waiting.size() >= WAITING_MAX || waitingBytes + bytes.size() > bytesMax) {
        return refused(Sentinel.OVERLOADED, "Too many requests are waiting.");
      }
      waiting.add(added);
      waitingBytes += bytes.size();
    }
    appendNext();
    return added.result();
  }

  /**
   * What a command weighs beside its bytes. All changes of an entry are in memory at once when it
   * is applied, and they can be much longer than the entry: an undo copies a text.
   */
  private static int weight(Command command) {
    if (command instanceof Command.Write write) {
      return write.changes().stream()
          .mapToInt(change -> change instanceof Undo ? Put.LENGTH_MAX : CHANGE_WEIGHT)
          .sum();
    }
    return command instanceof Command.ChangeAccess ? ACCESS_WEIGHT : 0;
  }

  private static CompletableFuture<Result> refused(Sentinel reason, String detail) {
    return CompletableFuture.completedFuture(new Result.Refused(reason, detail));
  }

  private void appendNext() {
    List<Waiting> next = takeNext();
    if (next.isEmpty()) {
      return;
    }
    // The encoded requests of an entry follow each other.
    var unused =
        log.apply(ByteString.copyFrom(next.stream().map(Waiting::request).toList()))
            .whenComplete(
                (results, failure) -> {
                  synchronized (this) {
                    isPending = false;
                  }
                  // The next entry travels while the callers of this one get their results.
                  appendNext();
                  for (int i = 0; i < next.size(); i++) {
                    boolean isDecided = failure == null && i < results.size();
                    next.get(i)
                        .result()
                        .complete(isDecided ? results.get(i) : new Result.Unknown());
                  }
                });
  }

  private synchronized List<Waiting> takeNext() {
    List<Waiting> next = new ArrayList<>();
    if (isPending) {
      return next;
    }
    int room = SHARED_MAX;
    while (!waiting.isEmpty() && (next.isEmpty() || room >= waiting.element().weight())) {
      Waiting taken = waiting.remove();
      next.add(taken);
      room -= taken.weight();
      waitingBytes -= taken.request().size();
    }
    isPending = !next.isEmpty();
    return next;
  }
}
