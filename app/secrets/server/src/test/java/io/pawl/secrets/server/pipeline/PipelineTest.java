// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static io.pawl.secrets.server.InMemoryMember.certificate;
import static io.pawl.secrets.server.InMemoryMember.resultOf;
import static io.pawl.secrets.server.InMemoryMember.token;
import static io.pawl.secrets.server.ScriptedFollower.assertFails;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.Notes;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.service.access.TokenListing;
import io.pawl.secrets.server.service.access.TokenRef;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the pipeline on a follower that applies committed entries only at a read barrier. */
final class PipelineTest {
  private static final String NAME = "app/db";
  private static final Caller APP = token("app's token");
  private static final Caller ANONYMOUS =
      new Caller("10.0.0.7", Optional.empty(), Optional.empty());
  private static final Optional<String> KEY = Optional.of("1-0123456789");

  private final ScriptedFollower follower = new ScriptedFollower(List.of(Notes.FEATURE));
  private final InMemoryMember member = follower.member;
  private final Notes notes = member.server.require(Notes.class);

  PipelineTest() {
    createToken("app's token");
    follower.commitElsewhere(
        AccessFixtures.ownPolicy(
            "app", List.of(Rule.of("app/*", Capability.READ, Capability.UPDATE))));
    follower.succeed(put("first"));
    follower.catchUp();
    member.auditLog.clear();
    follower.barriers = 0;
  }

  @Test
  void a_write_needs_no_read_barrier_and_is_audited_before_and_after() {
    assertThat(resultOf(follower.run(APP, put("second")))).isEqualTo(2);

    assertThat(follower.barriers).isZero();
    assertThat(outcomes()).containsExactly("started", "ok");
  }

  @Test
  void a_write_is_not_retried_once_its_client_has_disconnected() {
    Lease lease = member.lease(APP);
    follower.script.add(
        proposal -> {
          lease.abandon();
          return new Result.Refused(LogError.NO_LEADER, "");
        });

    assertFails(follower.await(serve(lease, put("second"))), LogError.NO_LEADER);
    assertThat(follower.barriers).isZero();
    assertThat(read()).isEqualTo("first");
  }

  @Test
  void a_queued_task_does_not_run_once_its_client_has_disconnected() {
    Lease lease = member.lease(APP);
    Operation<String> slow =
        Operation.read(
            "slow",
            Permission.CLIENT,
            context -> {
              // These two take the principal's turns.
              var unused = context.blocking(() -> "first");
              unused = context.blocking(() -> "second");
              CompletableFuture<String> queued = context.blocking(() -> "third");
              lease.abandon();
              return queued;
            });

    assertFails(follower.await(serve(lease, slow)), ApiError.CLIENT_DISCONNECTED);
  }

  private <T> CompletableFuture<Outcome<T>> serve(Lease lease, Operation<T> operation) {
    Request request = new Request(APP, "TEST /", Optional.empty(), 0, Runnable::run, lease);
    return member.serve(request, () -> operation);
  }

  /** An installation can take minutes, and a failing liveness probe would restart it forever. */
  @Test
  void probes_and_other_members_are_served_while_a_snapshot_is_being_installed() {
    Caller peer =
        new Caller(
            "10.0.0.2",
            Optional.of(new Caller.Certificate("n2", /* isMember= */ true, Long.MAX_VALUE)),
            Optional.empty());

    assertThat(resultOf(runWhileInstalling(ANONYMOUS, Permission.PUBLIC))).isEqualTo("served");
    assertThat(resultOf(runWhileInstalling(peer, Permission.AUTHENTICATED))).isEqualTo("served");
    assertFails(runWhileInstalling(APP, Permission.AUTHENTICATED), ClusterError.NODE_NOT_READY);
  }

  private Outcome<String> runWhileInstalling(Caller caller, Permission permission) {
    OrderedBytes unreadable =
        new OrderedBytes() {
          @Override
          public Optional<Bytes> get(Bytes key) {
            throw new Fault(ClusterError.NODE_NOT_READY, "Installing a snapshot.");
          }

          @Override
          public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
            throw new Fault(ClusterError.NODE_NOT_READY, "Installing a snapshot.");
          }
        };
    Request request =
        new Request(caller, "TEST /", Optional.empty(), 0, Runnable::run, member.lease(caller));
    Operation<String> probe =
        Operation.localRead(
            "probe", permission, context -> CompletableFuture.completedFuture("served"));
    return follower.await(
        new Pipeline(readingFrom(Server.catalogOf(List.of()).state(unreadable)))
            .run(request, mounts -> probe));
  }

  @Test
  void a_read_sees_a_write_that_this_member_has_not_applied() {
    follower.succeed(put("second"));

    assertThat(read()).isEqualTo("second");
  }

  @Test
  void a_revoked_token_can_neither_read_nor_write() {
    revoke();
    assertFails(follower.run(APP, put("second")), AccessError.TOKEN_UNKNOWN);
    assertFails(follower.run(APP, notes.get(NAME)), AccessError.TOKEN_UNKNOWN);

    assertThat(read()).isEqualTo("first");
  }

  @Test
  void a_denied_principal_cannot_write() {
    follower.commitElsewhere(AccessFixtures.deny("app"));

    assertFails(follower.run(certificate("app"), put("second")), RequestError.NOT_PERMITTED);
    assertThat(read()).isEqualTo("first");
  }

  @Test
  void a_write_that_proposes_nothing_is_authorized_again_after_a_barrier() {
    revoke();
    Operation<String> idle =
        Operation.write("idle", Permission.CLIENT, context -> completedFuture("done"));

    assertFails(follower.run(APP, idle), AccessError.TOKEN_UNKNOWN);
  }

  @Test
  void a_read_is_withheld_if_the_token_is_revoked_while_it_runs() {
    Operation<String> racing =
        notes
            .get(NAME)
            .map(
                content -> {
                  revoke();
                  follower.catchUp();
                  return content;
                });

    assertFails(follower.run(APP, racing), AccessError.TOKEN_UNKNOWN);
  }

  @Test
  void a_change_to_unrelated_rules_does_not_delay_a_write() {
    follower.commitElsewhere(AccessFixtures.deny("other"));

    assertThat(resultOf(follower.run(APP, put("second")))).isEqualTo(2);
    assertThat(follower.barriers).isZero();
    assertThat(outcomes()).containsExactly("started", "ok");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1 << 20})
  void a_new_token_works_immediately(int bodyLength) {
    createToken("new");

    assertThat(follower.run(token("new"), KEY, bodyLength, () -> put("second")))
        .isInstanceOf(Outcome.Success.class);
  }

  @Test
  void a_write_that_races_with_a_key_rotation_is_reencrypted() {
    follower.script.add(
        proposal -> {
          follower.succeed(member.rotate(Purpose.STORAGE));
          return follower.commit(proposal);
        });

    assertThat(follower.succeed(put("second"))).isEqualTo(2);
    assertThat(read()).isEqualTo("second");
  }

  @Test
  void a_write_whose_response_is_lost_takes_effect_once() {
    follower.loseNextResponse(() -> {});

    assertThat(follower.succeed(put("second"))).isEqualTo(2);
  }

  @Test
  void an_idempotency_key_is_scoped_to_the_resources_of_the_operation() {
    assertThat(resultOf(follower.run(APP, KEY, 0, () -> put("second")))).isEqualTo(2);
    assertThat(resultOf(follower.run(APP, KEY, 0, () -> notes.put("app/other", "x")))).isOne();
  }

  @Test
  void a_retried_token_creation_returns_the_token_that_was_stored() {
    follower.loseNextResponse(() -> {});
    String secret = follower.succeed(member.tokens.create("app", false, Set.of(), 0)).secret();

    assertThat(follower.run(token(secret), put("second"))).isInstanceOf(Outcome.Success.class);
    assertThat(follower.succeed(TokenListing.page(Bytes.EMPTY)).tokens()).hasSize(2);
  }

  @Test
  void a_denial_after_a_lost_response_is_an_unknown_outcome() {
    follower.loseNextResponse(this::revoke);

    assertFails(follower.run(APP, put("second")), CoreError.OUTCOME_UNKNOWN);
    assertThat(read()).isEqualTo("second");
  }

  @Test
  void an_unknown_outcome_includes_the_idempotency_key_for_a_safe_retry() {
    follower.loseNextResponse(() -> follower.hasQuorum = false);
    Outcome<?> unknown = follower.run(APP, put("second"));
    assertFails(unknown, CoreError.OUTCOME_UNKNOWN);
    follower.hasQuorum = true;

    Optional<String> key = ((Outcome.Failure<?>) unknown).idempotencyKey();
    assertThat(resultOf(follower.run(APP, key, 0, () -> put("second")))).isEqualTo(2);
  }

  @Test
  void an_interrupted_member_removal_is_an_unknown_outcome() {
    Operation<Record> removal = member.remove("n2-1");

    assertFails(follower.run(InMemoryMember.OPERATOR, removal), CoreError.OUTCOME_UNKNOWN);
  }

  @Test
  void two_tokens_can_revoke_themselves_with_the_same_idempotency_key() {
    createToken("other");
    for (Caller caller : List.of(APP, token("other"))) {
      var unused =
          resultOf(follower.run(caller, KEY, 0, () -> member.tokens.revoke(new TokenRef.Self())));
    }

    assertThat(follower.succeed(TokenListing.page(Bytes.EMPTY)).tokens()).isEmpty();
  }

  @Test
  void a_refused_public_request_is_audited_with_its_principal() {
    follower.run(APP, Operation.refused(Permission.PUBLIC, new Fault(ApiError.ORIGIN_REFUSED, "")));

    assertThat(member.auditLog).map(AuditRecord::principal).containsExactly("app");
  }

  @Test
  void without_a_quorum_only_local_operations_work_and_they_are_authorized_locally() {
    follower.commitElsewhere(AccessFixtures.deny("eve"));
    follower.catchUp();
    follower.hasQuorum = false;
    Operation<String> local =
        Operation.localRead("local", Permission.AUTHENTICATED, context -> completedFuture("up"));

    assertFails(follower.run(APP, notes.get(NAME)), LogError.NO_LEADER);
    assertFails(follower.run(APP, put("second")), LogError.NO_LEADER);
    assertThat(resultOf(follower.run(APP, local))).isEqualTo("up");
    assertFails(follower.run(certificate("eve"), local), RequestError.NOT_PERMITTED);
  }

  @Test
  void an_anonymous_caller_is_denied_without_a_barrier_or_parsing_its_large_body() {
    Supplier<Operation<String>> parser =
        () -> {
          throw new AssertionError("The body must not be parsed.");
        };

    assertFails(follower.run(ANONYMOUS, notes.get(NAME)), ApiError.NOT_AUTHENTICATED);
    assertFails(follower.run(ANONYMOUS, KEY, 1 << 20, parser), ApiError.NOT_AUTHENTICATED);
    assertThat(follower.barriers).isZero();
    assertFails(follower.run(token("wrong"), KEY, 1 << 20, parser), AccessError.TOKEN_UNKNOWN);
    assertThat(outcomes())
        .containsExactly("NOT_AUTHENTICATED", "NOT_AUTHENTICATED", "TOKEN_UNKNOWN");
  }

  @Test
  void an_unexpected_exception_is_reported_and_logged_without_its_message() {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    ch.qos.logback.classic.Logger log =
        (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Failures.class);
    log.addAppender(lines);
    try {
      Outcome<String> outcome =
          follower.run(
              APP,
              KEY,
              0,
              () -> {
                throw new StringIndexOutOfBoundsException("s3cret");
              });

      assertFails(outcome, CoreError.INTERNAL_ERROR);
      assertThat(outcome.toString()).doesNotContain("s3cret");
      assertThat(lines.list).hasSize(1);
      assertThat(lines.list.get(0).getFormattedMessage())
          .contains("StringIndexOutOfBounds", "PipelineTest")
          .doesNotContain("s3cret");
      assertThat(lines.list.get(0).getThrowableProxy()).isNull();
    } finally {
      log.detachAppender(lines);
    }
  }

  private Operation<Long> put(String content) {
    return notes.put(NAME, content);
  }

  private String read() {
    return follower.succeed(notes.get(NAME));
  }

  private void createToken(String secret) {
    follower.commitElsewhere(AccessFixtures.create(AccessFixtures.token(secret, "app", false)));
  }

  private void revoke() {
    follower.commitElsewhere(AccessFixtures.revoke("app's token"));
  }

  private List<String> outcomes() {
    return member.auditLog.stream().map(AuditRecord::outcome).toList();
  }

  private Environment readingFrom(State state) {
    Environment usual = member.environment;
    return new Environment(
        usual.replica(),
        state,
        usual.authenticator(),
        usual.auditLog(),
        usual.metrics(),
        usual.scheduler(),
        usual.clock(),
        usual.entropy());
  }
}
