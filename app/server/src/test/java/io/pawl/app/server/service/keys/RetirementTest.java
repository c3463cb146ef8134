// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.pawl.app.replica.cluster.ClusterView;
import io.pawl.app.replica.keys.Retirement;
import io.pawl.app.server.InMemoryMember;
import io.pawl.app.server.ScriptedFollower;
import io.pawl.app.server.pipeline.Caller;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.KeyTable;
import io.pawl.ports.peers.Peers;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The races that real members run into too rarely to test. */
final class RetirementTest {
  private static final Caller MEMBER =
      new Caller(
          "10.0.0.2",
          Optional.of(new Caller.Certificate("n2", true, Long.MAX_VALUE)),
          Optional.empty());

  private final ScriptedFollower follower = new ScriptedFollower(List.of());
  private final ClusterView cluster = follower.member.replica.cluster();
  private final DekId old =
      KeyTable.ring(follower.leader.readableState()).orElseThrow().activeRaft();
  private final DekId active = follower.succeed(follower.member.keys.rotate(Purpose.RAFT)).id();

  @Test
  void a_member_with_a_clean_log_needs_a_raft_key_until_it_has_switched_to_the_active_one() {
    assertThat(isNeededWhileSealingUnder(old)).isTrue();
    assertThat(isNeededWhileSealingUnder(active)).isFalse();
  }

  private boolean isNeededWhileSealingUnder(DekId key) {
    KeyService service = serviceOf(new Retirement(cluster, key::equals));
    return InMemoryMember.resultOf(follower.run(MEMBER, service.isNeededBy("n1-1", old)));
  }

  @Test
  void an_entry_that_reaches_a_member_just_after_its_first_response_blocks_the_retirement() {
    Queue<Boolean> responses = new ArrayDeque<>(List.of(false, true));
    Peers peers =
        Reflection.newProxy(
            Peers.class, (proxy, method, arguments) -> completedFuture(responses.remove()));
    KeyService service =
        serviceOf(
            new Retirement(
                new ClusterView(follower, follower, peers, cluster.self(), cluster.digests()),
                active::equals));

    assertThatThrownBy(() -> follower.succeed(service.retire(old)))
        .hasMessageContaining("n1 still needs key " + old);
    assertThat(KeyTable.isRetired(follower.leader.readableState(), old)).isFalse();
  }

  private KeyService serviceOf(Retirement retirement) {
    return new KeyService(follower.member.replica.keyLifecycle(), retirement);
  }
}
