// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.keys;

import io.pawl.domain.Command;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import io.pawl.ports.Entropy;
import io.pawl.ports.ReplicatedLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The writer registry as a member uses it for its own epochs: directly through the log. */
public record MemberRegistry(ReplicatedLog log, OrderedBytes state, Entropy entropy) {

  /** Performs a linearizable read of a row. */
  CompletableFuture<Optional<WriterRow>> row(WriterKey key) {
    return log.readBarrier()
        .thenApply(
            isCurrent -> {
              if (!isCurrent) {
                throw unavailable();
              }
              return new State(state).writers().get(key);
            });
  }

  /**
   * Makes a single attempt. An unknown outcome is reported as {@code NO_LEADER}, because the write
   * that is waiting for this epoch has not been proposed. Its retry registers a later epoch.
   */
  CompletableFuture<Result> register(Registration registration) {
    return propose(new Command.Register(registration))
        .thenApply(
            result -> {
              if (result instanceof Result.Unknown) {
                throw unavailable();
              }
              return result;
            });
  }

  /** Proposes the first keys of a new cluster. If it already has keys, nothing changes. */
  public CompletableFuture<Result> bootstrap(Command.Bootstrap keys) {
    return propose(keys);
  }

  private CompletableFuture<Result> propose(Command command) {
    return log.propose(new Proposal(entropy.requestId(new State(state).revision()), command));
  }

  private static Fault unavailable() {
    return new Fault(Sentinel.NO_LEADER, "This member could not register an epoch.");
  }
}
