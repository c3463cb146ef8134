// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.server.pipeline.Operation.Decided;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Derives a command from the state and proposes it, so that a retry gets the result of the attempt
 * that took effect. It looks for that result twice:
 *
 * <ol>
 *   <li>Before the state is read. A client could otherwise reuse an idempotency key with other
 *       bodies, and learn from the refusals, such as the length of a value, without writing.
 *   <li>After a refusal. An earlier attempt can commit at any moment, so its own write may have
 *       caused the refusal.
 * </ol>
 *
 * If the body sees that write and still returns a command, the state machine deduplicates it. A
 * conflict starts a new <em>round</em>, which has its own request id.
 */
record ReadModifyWrite<C extends Command>(
    Execution execution, Set<Sentinel> conflicts, Operation.Body<Context.Read, C> modify) {

  CompletableFuture<Decided<C>> run(int round) {
    return replay(round)
        .orElseGet(() -> decide(round))
        .thenCompose(
            decided ->
                isConflict(decided.result()) ? startOver(round + 1) : completedFuture(decided));
  }

  private CompletableFuture<Decided<C>> decide(int round) {
    return completedFuture(new Context.Read(execution))
        .thenCompose(modify::run)
        .thenCompose(command -> propose(command, round))
        .exceptionallyCompose(refusal -> replay(round).orElseGet(() -> failedFuture(refusal)));
  }

  private CompletableFuture<Decided<C>> propose(C command, int round) {
    return execution
        .propose(command, round)
        .thenApply(result -> new Decided<>(result, Optional.of(command)));
  }

  private Optional<CompletableFuture<Decided<C>>> replay(int round) {
    return execution
        .earlierResult(round)
        .map(result -> completedFuture(new Decided<C>(result, Optional.empty())));
  }

  private boolean isConflict(Result result) {
    return result instanceof Result.Refused refused && conflicts.contains(refused.sentinel());
  }

  private CompletableFuture<Decided<C>> startOver(int round) {
    if (execution.isOverdue()) {
      String resources = String.join(", ", execution.operation().resources());
      throw LogError.OVERLOADED.fault(resources + " changes too often.");
    }
    return execution.barrier().thenCompose(current -> run(round));
  }
}
