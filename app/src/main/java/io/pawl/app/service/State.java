// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import io.pawl.domain.Command;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.Tables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.ReplicatedLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The replicated state, as the leader reads and changes it. */
public record State(ReplicatedLog log, OrderedBytes store) {

  /** What this member has applied. It may be old. */
  public Tables local() {
    return new Tables(store);
  }

  /**
   * Answers a question from the current state. The leadership is confirmed before the state is
   * read: the other order would not be linearizable.
   *
   * @param reader runs the question, which may wait for the disk
   * @return fails with {@code NO_LEADER} if this member does not lead
   */
  public <T> CompletableFuture<T> read(Executor reader, Function<Tables, T> question) {
    return log.readBarrier()
        .thenApplyAsync(
            confirmed -> {
              if (!confirmed) {
                throw new Fault(Sentinel.NO_LEADER, "This member does not lead.");
              }
              return question.apply(local());
            },
            reader);
  }

  public CompletableFuture<Result> append(RequestId id, Command command) {
    return log.propose(new Proposal(id, command));
  }
}
