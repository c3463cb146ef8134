// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.server.InMemoryMember.OPERATOR;
import static io.pawl.secrets.server.ScriptedFollower.assertFails;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.registry.DekId;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Operation.Decided;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The bodies here ignore retries, so only the pipeline can make them take effect exactly once. */
final class ReadModifyWriteTest {
  private static final Optional<String> KEY = Optional.of("1-0123456789");
  private static final PolicyName NAME = new PolicyName("app");
  private static final Command CREATE =
      new PolicyChange.Put(Policy.of(NAME, List.of(Policy.DENY_ALL)));

  /** Apply refuses it with {@code KEY_UNKNOWN}, which stands for a conflict here. */
  private static final Command CONFLICTING = new KeyChange.Retire(new DekId(1));

  private final ScriptedFollower follower = new ScriptedFollower(List.of());
  private final long initialRevision = follower.leader.revision();
  private final Deque<Proposal> inFlight = new ArrayDeque<>();
  private int reads;

  @Test
  void a_retry_gets_the_earlier_result_without_reading() {
    follower.loseNextResponse(() -> {});

    assertThat(run(create()).orThrow()).isEqualTo(run(create()).orThrow());
    assertThat(reads).isOne();
    assertThat(decisions()).isOne();
  }

  @Test
  void an_attempt_that_commits_while_its_retry_reads_overrides_the_refusal() {
    delayNextProposal();

    assertThat(follower.succeed(create()).revision()).isEqualTo(initialRevision + 1);
    assertThat(reads).isEqualTo(2);
    assertThat(decisions()).isOne();
  }

  @Test
  void a_refusal_that_another_request_caused_stands() {
    follower.commitElsewhere(CREATE);

    assertThatThrownBy(run(create())::orThrow).hasMessageContaining("It exists.");
  }

  @Test
  void a_request_that_cannot_take_effect_does_not_read() {
    Optional<String> fromTheFuture = Optional.of("999-0123456789");

    assertFails(follower.run(OPERATOR, fromTheFuture, 0, this::create), CoreError.INPUT_MALFORMED);
    assertThat(reads).isZero();
  }

  @Test
  void a_retry_passes_the_stored_conflicts_and_finds_the_round_that_took_effect() {
    Operation<Done> contended = modify(context -> reads++ < 2 ? CONFLICTING : CREATE);

    assertThat(run(contended).orThrow()).isEqualTo(run(contended).orThrow());
    assertThat(decisions()).isEqualTo(3);
  }

  @Test
  void conflicts_end_at_the_deadline() {
    Operation<Done> hopeless =
        modify(
            context -> {
              follower.await(follower.time.after(Duration.ofSeconds(4)));
              return CONFLICTING;
            });

    assertThatThrownBy(run(hopeless)::orThrow).hasMessageContaining("app changes too often.");
  }

  @Test
  void only_the_request_that_removed_something_has_a_result() {
    follower.commitElsewhere(CREATE);
    Operation<Optional<Done>> removal =
        Operation.removal(
            "remove",
            Permission.OPERATOR,
            context -> completedFuture(read(context).map(found -> new PolicyChange.Delete(NAME))));
    delayNextProposal();

    assertThat(follower.succeed(removal)).isPresent();
    assertThat(follower.succeed(removal)).isEmpty();
    assertThat(decisions()).isEqualTo(2);
  }

  @Test
  void ignoring_the_idempotency_key_repeats_only_the_retries_of_the_client() {
    Operation<Done> fresh = modify(context -> CREATE).ignoringIdempotencyKey();
    follower.loseNextResponse(() -> {});

    assertThat(run(fresh).orThrow()).isNotEqualTo(run(fresh).orThrow());
    assertThat(decisions()).isEqualTo(2);
  }

  private Operation<Done> create() {
    return modify(
        context -> {
          checkArgument(read(context).isEmpty(), "It exists.");
          return CREATE;
        });
  }

  private static Operation<Done> modify(Function<Context.Read, Command> body) {
    return Operation.readModifyWrite(
            "modify",
            Permission.OPERATOR,
            Set.of(CoreError.KEY_UNKNOWN),
            context -> completedFuture(body.apply(context)))
        .map(Decided::orThrow)
        .withResources(NAME.value());
  }

  /** The proposal times out, and commits at the last moment before the next read. */
  private void delayNextProposal() {
    follower.script.add(
        proposal -> {
          inFlight.add(proposal);
          return new Result.Unknown();
        });
  }

  private Optional<Policy> read(Context.Read context) {
    reads++;
    if (!inFlight.isEmpty()) {
      follower.commit(inFlight.remove()).orThrow();
      follower.catchUp();
    }
    return PolicyTable.get(context.state(), NAME);
  }

  private Outcome<Done> run(Operation<Done> operation) {
    return follower.run(OPERATOR, KEY, 0, () -> operation);
  }

  private long decisions() {
    return follower.leader.revision() - initialRevision;
  }
}
