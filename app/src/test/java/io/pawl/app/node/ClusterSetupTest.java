// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.base.Splitter;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.DiskSpace;
import io.pawl.ports.Member;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.ReplicatedLog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterSetupTest {

  /** Each member is up, down, up without usable keys, or up and remembering a dead leader. */
  @ParameterizedTest
  @CsvSource({
    "up, true",
    "up up down, true",
    "up keyless down, true",
    "following down down, false",
    "up down down, false",
    "up down, false",
    "up up down down, false",
    "keyless keyless down, false",
  })
  void recovery_is_refused_while_a_majority_can_elect_a_leader(String members, boolean isRefused) {
    List<Optional<MemberStatus>> statuses =
        Splitter.on(' ').splitToStream(members).map(ClusterSetupTest::status).toList();

    Fault refusal =
        catchThrowableOfType(Fault.class, () -> ClusterSetup.requireMajorityLost(statuses));

    assertThat(refusal != null).isEqualTo(isRefused);
  }

  private static Optional<MemberStatus> status(String state) {
    MemberStatus status =
        new MemberStatus(
            new Member("n1-1", "a:1", "a:2"),
            new ClusterId(1, 2),
            new ReplicatedLog.Status("follower", 1, 1, 1, 1),
            state.equals("following") ? Optional.of("n2") : Optional.empty(),
            1,
            "engine",
            "version",
            "file",
            List.of(),
            state.equals("keyless") ? Optional.of("No KEK.") : Optional.empty(),
            Optional.empty(),
            new DiskSpace(0, 0));
    return state.equals("down") ? Optional.empty() : Optional.of(status);
  }
}
