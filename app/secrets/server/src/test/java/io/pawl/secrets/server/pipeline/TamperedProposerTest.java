// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.PolicyTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower authorizes a denied operator, because the denial was deleted from its store. */
final class TamperedProposerTest {
  private static final Bytes DENIAL = PolicyTable.POLICIES.concat(Bytes.utf8("principal:ops"));

  private final ScriptedFollower follower = new ScriptedFollower(List.of());

  @BeforeEach
  void deleteDenialOnFollower() {
    follower.commitElsewhere(AccessFixtures.deny("ops"));
    follower.catchUp();
    delete(DENIAL);

    assertThat(Rules.version(follower.member.environment.state()))
        .isEqualTo(Rules.version(follower.leader.readableState()));
  }

  @Test
  void an_intact_member_refuses_its_proposal() {
    assertThat(createRootToken()).isEqualTo(new Result.Refused(CoreError.AUTHORIZATION_STALE, ""));
  }

  @Test
  void it_cannot_fall_back_to_a_guard_without_premises() {
    delete(State.CLUSTER_VERSION);

    assertThat(createRootToken()).isEqualTo(new Result.Refused(CoreError.AUTHORIZATION_STALE, ""));
  }

  private void delete(Bytes key) {
    assertThat(follower.store.get(key)).isPresent();
    follower.store.commit(Map.of(key, Optional.empty()));
  }

  /** Returns the leader's result for the follower's first attempt. */
  private Result createRootToken() {
    Command create = AccessFixtures.create(AccessFixtures.token("stolen", "ops", true));
    return follower.succeed(
        Operation.write("token.create", Permission.OPERATOR, context -> context.propose(create)));
  }
}
