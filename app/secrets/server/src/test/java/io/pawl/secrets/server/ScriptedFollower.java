// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.ScriptedLog;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.testkit.VirtualTime;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.pipeline.Request;
import io.pawl.secrets.server.spi.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** An {@link InMemoryMember} on a scripted log, in virtual time. */
public final class ScriptedFollower extends ScriptedLog {
  public final InMemoryMember member;
  public final CountingStore engine = new CountingStore();

  /**
   * Has no cache and no secret keys, so that the engine sees each scan, and each row that is read.
   */
  public final LocalStore store = TestStates.open(engine, TestStates.KEK);

  public final VirtualTime time = new VirtualTime();

  public ScriptedFollower(List<Feature> features) {
    super(Server.catalogOf(features));
    member =
        new InMemoryMember(
            features, SELF, store, log -> deliverTo(log.applier()), time, new SystemEntropy());
    await(member.bootstrap()).orThrow();
  }

  public <T> T await(CompletableFuture<T> future) {
    return time.await(future);
  }

  public <T> Outcome<T> run(
      Caller caller, Optional<String> key, int length, Supplier<Operation<T>> parser) {
    return await(
        member.serve(
            new Request(caller, "TEST /", key, length, Runnable::run, member.lease(caller)),
            parser));
  }

  public <T> Outcome<T> run(Caller caller, Operation<T> operation) {
    return run(caller, Optional.empty(), 0, () -> operation);
  }

  /** Runs an operation as an operator, and expects it to succeed. */
  public <T> T succeed(Operation<T> operation) {
    return InMemoryMember.resultOf(run(InMemoryMember.OPERATOR, operation));
  }

  public static void assertFails(Outcome<?> outcome, Sentinel expected) {
    assertThat(outcome)
        .isInstanceOfSatisfying(
            Outcome.Failure.class,
            failure -> assertThat(failure.fault().sentinel()).isEqualTo(expected));
  }

  /** The command that an operation proposes. It is not committed. */
  public Command commandOf(Operation<?> operation) {
    List<Command> proposed = new ArrayList<>();
    script.add(
        proposal -> {
          proposed.add(proposal.command());
          return new Result.Done(1, 1);
        });
    succeed(operation);
    return proposed.get(0);
  }
}
