// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/// Submits the leader's entries to Ratis, and turns its replies into results. It also keeps track
/// of the writes that this leader has not served, so that a leader that cannot append is replaced.
/// Thread-safe.
final class EntrySubmitter {
  /// How long [#unservedWrite] reports a refused write. The writer retries within this time, so a
  /// leader that refuses every attempt is reported without a gap.
  private static final Duration REFUSAL_LIFETIME = Duration.ofSeconds(1);

  private final RaftServer.Division division;
  private final Supplier<Fault> notLeader;
  private final ClientId clientId = ClientId.randomId();

  /// The entries that Ratis has yet to reply to.
  private final Set<InFlight> inFlight = ConcurrentHashMap.newKeySet();

  /// The last write that this leader should have appended, but could not.
  private volatile Optional<Refusal> lastRefusal = Optional.empty();

  private record Refusal(String cause, Timestamp time) {
    boolean isRecent() {
      return time.elapsedTimeMs() < REFUSAL_LIFETIME.toMillis();
    }
  }

  /// An entry that was submitted to Ratis in a term.
  private record InFlight(long term, CompletableFuture<List<Result>> results) {}

  /// @param notLeader creates the refusal for an entry that Ratis rejects because this member is
  ///   not ready to lead
  EntrySubmitter(RaftServer.Division division, Supplier<Fault> notLeader) {
    this.division = division;
    this.notLeader = notLeader;
  }

  /// Appends an entry. The future holds one result for each proposal, or none if the outcome is
  /// unknown. It fails with a [Fault] if the entry was refused.
  CompletableFuture<List<Result>> submit(Message entry) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(division.getId())
            .setGroupId(division.getMemberId().getGroupId())
            .setCallId(CallId.getAndIncrement())
            .setType(RaftClientRequest.writeRequestType())
            .setMessage(entry)
            .build();
    // Register the entry first, because submitting it can block.
    CompletableFuture<List<Result>> results = new CompletableFuture<>();
    InFlight appended = new InFlight(division.getInfo().getCurrentTerm(), results);
    inFlight.add(appended);
    send(request)
        .whenComplete(this::recordIfFailed)
        .thenApply(this::resultsOf)
        .thenApply(results::complete)
        .exceptionally(results::completeExceptionally);
    return results.whenComplete((_, _) -> inFlight.remove(appended));
  }

  private CompletableFuture<RaftClientReply> send(RaftClientRequest request) {
    try {
      // The division appends on this thread, whereas the server would hand off to another.
      return ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /// Records only the type of a failure. The text becomes part of this member's health report,
  /// which unauthenticated clients can see.
  private void recordIfFailed(@Nullable RaftClientReply reply, @Nullable Throwable thrown) {
    Throwable failure = reply == null ? thrown : reply.getException();
    if (failure != null) {
      Throwable root = Throwables.getRootCause(failure);
      Object type =
          root instanceof Fault fault ? fault.sentinel() : root.getClass().getSimpleName();
      recordRefusal("The last attempt failed with %s.".formatted(type));
    }
  }

  /// Extracts the results from a reply, or returns an empty list if the outcome is unknown. A
  /// `NotLeaderException` is not a refusal, because Ratis also reports it for entries that it has
  /// appended.
  private List<Result> resultsOf(RaftClientReply reply) {
    if (reply.getException() instanceof LeaderSteppingDownException
        || reply.getException() instanceof LeaderNotReadyException) {
      throw notLeader.get();
    }
    // The state machine fails a transaction only before the append, when it cannot add its MAC.
    if (reply.getException() instanceof StateMachineException failure
        && failure.getCause() instanceof Fault refusal) {
      throw LogError.NO_LEADER.fault(refusal, "%s", refusal.detail());
    }
    return reply.getMessage() instanceof EntryResults(List<Result> results) ? results : List.of();
  }

  /// Ends the entries of earlier terms with an unknown outcome. Ratis can lose the reply to an
  /// entry while this member steps down, and the [ProposalBatcher] would then never send another.
  void abandonEarlierTerms() {
    long currentTerm = division.getInfo().getCurrentTerm();
    for (InFlight entry : inFlight) {
      if (entry.term() < currentTerm) {
        entry.results().complete(List.of());
      }
    }
  }

  /// Describes a write that is in progress, or that this leader has just failed to append.
  /// Deliberate refusals, such as those for a full disk or a full queue, do not count. Never
  /// blocks.
  Optional<String> unservedWrite() {
    DivisionInfo info = division.getInfo();
    if (info.isLeader() && !info.isLeaderReady()) {
      return Optional.of("It had not applied the first entry of its term.");
    }
    // A refusal comes first, because the writer's retry is in flight until it is refused too.
    Optional<String> refusal = lastRefusal.filter(Refusal::isRecent).map(Refusal::cause);
    if (refusal.isPresent()) {
      return refusal;
    }
    return inFlight.stream().anyMatch(entry -> entry.term() == info.getCurrentTerm())
        ? Optional.of("Ratis did not reply to an entry.")
        : Optional.empty();
  }

  /// Records a write that this leader should have appended, but could not.
  void recordRefusal(String cause) {
    lastRefusal = Optional.of(new Refusal(cause, Timestamp.currentTime()));
  }
}
