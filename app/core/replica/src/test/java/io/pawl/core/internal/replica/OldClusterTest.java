// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.keyring.KeyChange;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Upgrade;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member cannot tell whether it is replaying old entries, or its whole cluster is too old. */
final class OldClusterTest {
  @Test
  void a_member_proposes_nothing_until_it_has_applied_the_minimum_version() {
    assertWaitsForMinimum(TestStates.CATALOG, ClusterVersion.V3);
  }

  @Test
  void the_minimum_for_an_application_is_the_version_that_has_transactions() {
    assertWaitsForMinimum(CommitSlice.CATALOG, ClusterVersion.V4);
  }

  private static void assertWaitsForMinimum(Catalog catalog, ClusterVersion old) {
    ScriptedReplica member = new ScriptedReplica(catalog);
    KeyChange.Bootstrap keys = member.replica.generator().bootstrap(member.state());
    member.commit(
        new KeyChange.Bootstrap(keys.createdAt(), keys.storage(), keys.raft(), keys.cohort(), old));
    long revision = member.state().revision();

    assertThat(propose(member))
        .isInstanceOfSatisfying(
            Result.Refused.class, it -> assertThat(it.sentinel()).isEqualTo(LogError.OVERLOADED));
    assertThat(member.state().revision()).isEqualTo(revision);

    member.commit(new Upgrade(catalog.minimumVersion(), List.of()));

    assertThat(propose(member)).isInstanceOf(Result.Done.class);
  }

  private static Result propose(ScriptedReplica member) {
    return member.await(
        member.replica.propose(new Proposal(TestStates.ENTROPY.requestId(0), new Noop())));
  }
}
