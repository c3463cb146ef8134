// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static io.pawl.domain.fault.RequestError.NOT_PERMITTED;
import static io.pawl.secrets.server.InMemoryMember.certificate;
import static io.pawl.secrets.server.InMemoryMember.resultOf;
import static io.pawl.secrets.server.InMemoryMember.token;
import static io.pawl.secrets.server.ScriptedFollower.assertFails;
import static io.pawl.secrets.server.state.restore.RestoreChange.Action.ADVANCE;
import static io.pawl.secrets.server.state.restore.RestoreChange.Action.COMMIT;
import static io.pawl.secrets.server.state.restore.RestoreChange.Action.FREEZE;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.Notes;
import io.pawl.secrets.server.NotesSlice;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each check that can deny a request. {@link PipelineTest} races them against revocations. */
final class AuthorizationTest {
  private static final Caller APP = certificate("app");
  private static final Permission GRANTED = Permission.on("app/a", Capability.READ);
  private static final Permission WITHHELD = Permission.on("other/a", Capability.READ);

  private final ScriptedFollower follower = new ScriptedFollower(List.of(Notes.FEATURE));
  private int runs;

  AuthorizationTest() {
    follower.commitElsewhere(
        AccessFixtures.ownPolicy("app", List.of(Rule.of("app/*", Capability.READ))));
    follower.commitElsewhere(AccessFixtures.create(AccessFixtures.token("root", "ops", true)));
    follower.catchUp();
  }

  @Test
  void no_kind_of_operation_runs_without_all_its_permissions() {
    for (Operation<Boolean> operation :
        List.of(
            read(GRANTED),
            Operation.stream("test", GRANTED, this::body),
            Operation.write("test", GRANTED, this::body),
            Operation.readThenWrite("test", GRANTED, this::body),
            Operation.localRead("test", GRANTED, this::body),
            Operation.localWrite("test", GRANTED, this::body))) {
      runs = 0;
      assertFails(follower.run(APP, operation.requiring(WITHHELD)), NOT_PERMITTED);
      assertThat(runs).isZero();
      assertThat(resultOf(follower.run(APP, operation))).isTrue();
    }
  }

  @Test
  void an_operation_can_test_or_require_a_further_permission() {
    Operation<List<Boolean>> testing =
        Operation.read(
            "test",
            GRANTED,
            context ->
                completedFuture(List.of(context.permits(GRANTED), context.permits(WITHHELD))));
    Operation<Boolean> requiring =
        Operation.read(
            "test",
            GRANTED,
            context -> {
              context.require(WITHHELD);
              return body(context);
            });

    assertThat(resultOf(follower.run(APP, testing))).containsExactly(true, false);
    assertFails(follower.run(APP, requiring), NOT_PERMITTED);
  }

  @Test
  void one_public_permission_does_not_make_an_operation_public() {
    assertFails(follower.run(APP, read(Permission.PUBLIC).requiring(WITHHELD)), NOT_PERMITTED);
  }

  @Test
  void a_token_does_not_count_where_a_certificate_is_required() {
    Caller both = new Caller(APP.address(), APP.certificate(), token("root").token());

    assertThat(resultOf(follower.run(both, read(WITHHELD)))).isTrue();
    assertFails(follower.run(both, read(WITHHELD).certificateOnly()), NOT_PERMITTED);
  }

  @Test
  void a_member_does_not_have_the_permissions_of_a_client_with_its_name() {
    Caller member = presenting(new Caller.Certificate("ops", /* isMember= */ true, Long.MAX_VALUE));

    assertFails(follower.run(member, read(GRANTED)), NOT_PERMITTED);
  }

  @Test
  void a_certificate_stops_working_when_it_expires() {
    Caller caller = presenting(new Caller.Certificate("app", /* isMember= */ false, 1000));

    assertThat(resultOf(follower.run(caller, read(GRANTED)))).isTrue();
    follower.await(follower.time.after(Duration.ofSeconds(1)));
    assertFails(follower.run(caller, read(GRANTED)), ApiError.NOT_AUTHENTICATED);
  }

  @Test
  void a_suspended_principal_cannot_log_in() {
    suspendApp();
    Identity app = Identity.named("app", false);

    assertFails(
        follower.run(APP, Operation.login("test", context -> context.loggedIn(app))),
        NOT_PERMITTED);
  }

  @Test
  void a_stream_can_check_its_permissions_again() {
    Context.Stream stream =
        resultOf(
            follower.run(
                APP, Operation.stream("test", GRANTED, CompletableFuture::completedFuture)));
    suspendApp();

    assertThatThrownBy(stream::authorize).hasMessageStartingWith("NOT_PERMITTED");
  }

  @Test
  void a_local_operation_can_be_authorized_against_another_state() {
    Operation<Boolean> operation =
        Operation.localWrite(
            "test",
            GRANTED,
            context -> {
              context.authorize(new TestState().view());
              return body(context);
            });

    assertFails(follower.run(APP, operation), NOT_PERMITTED);
  }

  @Test
  void a_prerequisite_is_not_committed_after_a_suspension() {
    long before = follower.leader.revision();
    follower.script.add(
        proposal -> {
          suspendApp();
          return follower.commit(proposal);
        });

    assertFails(
        follower.run(APP, read(GRANTED).withPrerequisite(it -> it.commit(new Noop()))),
        NOT_PERMITTED);
    assertThat(follower.leader.revision()).as("after only the suspension").isEqualTo(before + 1);
  }

  @Test
  void a_write_runs_again_if_a_rule_that_it_read_has_changed() {
    PolicyName name = new PolicyName("new");
    follower.commitElsewhere(new PolicyChange.Put(Policy.of(name, List.of())));

    Operation<Boolean> write =
        Operation.write(
            "test",
            GRANTED,
            context -> propose(context, PolicyTable.get(context.state(), name).isPresent()));

    assertThat(follower.succeed(write)).isTrue();
  }

  @Test
  void a_write_is_routed_again_if_its_mount_has_been_removed() {
    follower.commitElsewhere(new MountChange.Remove(NotesSlice.MOUNT.path()));
    Request request =
        new Request(APP, "TEST /", Optional.empty(), 0, Runnable::run, follower.member.lease(APP));
    Function<MountLookup, Operation<Boolean>> route =
        mounts -> {
          boolean isMounted = mounts.covering("secret/a").isPresent();
          return Operation.write("test", GRANTED, context -> propose(context, isMounted));
        };

    assertThat(resultOf(follower.await(follower.member.pipeline.run(request, route)))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_read_that_overlaps_a_whole_restore_reports_neither_a_result_nor_a_refusal(boolean finds) {
    Operation<Boolean> read =
        Operation.read(
            "test",
            GRANTED,
            context ->
                applyWholeRestore()
                    .thenCompose(
                        applied ->
                            finds
                                ? completedFuture(true)
                                : failedFuture(AccessError.MOUNT_UNKNOWN.fault("Not loaded."))));

    assertFails(follower.run(InMemoryMember.OPERATOR, read), AdminError.RESTORE_IN_PROGRESS);
    assertThat(RestoreTable.current(follower.leader.readableState())).isEmpty();
  }

  @Test
  void a_write_that_was_prepared_before_a_restore_is_not_proposed_after_it() {
    Operation<Boolean> write =
        Operation.readThenWrite(
            "test",
            GRANTED,
            context -> applyWholeRestore().thenCompose(applied -> propose(context, true)));

    assertFails(follower.run(InMemoryMember.OPERATOR, write), AdminError.RESTORE_IN_PROGRESS);
  }

  private CompletableFuture<Boolean> applyWholeRestore() {
    follower.commitElsewhere(new RestoreChange.Begin());
    long id = follower.leader.revision();
    follower.commitElsewhere(new RestoreChange.Stage(id, 0, Optional.of(0L), List.of(), List.of()));
    Stream.of(FREEZE, COMMIT, ADVANCE, ADVANCE, ADVANCE)
        .forEach(action -> follower.commitElsewhere(new RestoreChange.Step(id, action)));
    return follower.readBarrier();
  }

  private Operation<Boolean> read(Permission permission) {
    return Operation.read("test", permission, this::body);
  }

  private CompletableFuture<Boolean> body(Context unused) {
    runs++;
    return completedFuture(true);
  }

  /** Commits a command, and returns what this attempt had found. */
  private static CompletableFuture<Boolean> propose(Context.Write context, boolean found) {
    return context.propose(new Noop()).thenApply(Result::orThrow).thenApply(done -> found);
  }

  private void suspendApp() {
    follower.commitElsewhere(AccessFixtures.deny("app"));
    follower.catchUp();
  }

  private static Caller presenting(Caller.Certificate certificate) {
    return new Caller("10.0.0.7", Optional.of(certificate), Optional.empty());
  }
}
