// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static io.pawl.core.internal.replica.jobs.ResultExpiry.RETENTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ResultExpiryTest {
  private static final String POLICY = "sys/policies/acl/reader";
  private static final String BODY =
      "{\"policy\": \"path \\\"a\\\" { capabilities = [\\\"read\\\"] }\"}";

  private final InMemoryApi api = new InMemoryApi(List.of());

  @Test
  void a_retry_is_deduplicated_during_the_retention_time_and_refused_afterward() {
    Client retrying = api.operator.withHeader("Idempotency-Key", revision() + "-abcdefgh");
    retrying.send("PUT", POLICY, BODY).expect(204);
    api.operator.send("DELETE", POLICY, "").expect(204);
    writeMany();

    runJobsFor(RETENTION.minusSeconds(5));
    retrying.send("PUT", POLICY, BODY).expect(204);
    runJobsFor(Duration.ofSeconds(10));
    retrying.send("PUT", POLICY, BODY).expect(400, "no longer retained");

    api.operator.get(POLICY).expect(404);
  }

  @Test
  void members_that_lag_by_more_than_the_retention_time_accept_writes() {
    lagBehindAnExpiry();

    assertThat(api.operator.race("PUT", POLICY, BODY)).extracting(Reply::status).containsOnly(204);
  }

  @Test
  void members_that_lag_by_more_than_the_retention_time_count_the_uses_of_a_token() {
    Client limited = api.withToken(api.operator.post("auth/token/create", "num_uses", 3));
    lagBehindAnExpiry();

    assertThat(limited.race("PUT", POLICY, BODY)).extracting(Reply::status).containsOnly(204);
  }

  @Test
  void a_key_that_a_member_generated_during_a_long_partition_is_replaced() {
    ScriptedFollower follower = new ScriptedFollower(List.of());
    follower.script.add(proposal -> new Result.Refused(LogError.NO_LEADER, ""));
    follower.script.add(proposal -> new Result.Refused(CoreError.REQUEST_FORGOTTEN, ""));

    follower.succeed(write());
  }

  @Test
  void a_key_is_not_replaced_if_an_attempt_may_have_taken_effect() {
    ScriptedFollower follower = new ScriptedFollower(List.of());
    follower.script.add(proposal -> new Result.Unknown());
    follower.script.add(proposal -> new Result.Refused(CoreError.REQUEST_FORGOTTEN, ""));

    ScriptedFollower.assertFails(
        follower.run(InMemoryMember.OPERATOR, write()), CoreError.OUTCOME_UNKNOWN);
  }

  private static Operation<Result.Done> write() {
    return Operation.write(
        "test",
        Permission.OPERATOR,
        context -> context.propose(new Noop()).thenApply(Result::orThrow));
  }

  private void lagBehindAnExpiry() {
    api.advance(Duration.ofSeconds(1));
    api.pauseFollowers(RETENTION.plusSeconds(8));
    writeMany();
    runJobsFor(RETENTION.plusSeconds(5));
  }

  private void writeMany() {
    api.commit(Collections.nCopies(1100, new Noop()));
  }

  private void runJobsFor(Duration duration) {
    for (int second = 0; second < duration.toSeconds(); second++) {
      api.startJobs();
    }
  }

  private String revision() {
    return api.operator.get("revision").expect(200).text("revision");
  }
}
