// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.ScriptedPeers;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DivergenceCheckTest {
  private final ScriptedReplica member = new ScriptedReplica();
  private final ScriptedPeers peers = member.peers;
  private final DivergenceCheck check =
      new DivergenceCheck(
          new ClusterView(
              member.log, member.log, peers, peers.n1::status, index -> peers.n1.digest));

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1, false",
    "1, 1, 2, false",
    "2, 1, 1, true",
    "1, 2, 3, true",
    "1, 2,  , false",
    "1,  ,  , false",
    " , 1, 1, false",
  })
  void a_member_halts_if_it_differs_from_a_majority_or_there_can_be_none(
      @Nullable Long own, @Nullable Long second, @Nullable Long third, boolean halts) {
    setDigests(own, second, third);

    assertThat(check.compareAfter(1).join().map(Fault::sentinel))
        .isEqualTo(halts ? Optional.of(ClusterError.HISTORY_DIVERGED) : Optional.empty());
  }

  @Test
  void an_entry_is_compared_again_while_a_member_has_not_responded() {
    setDigests(2L, null, null);
    assertThat(check.compareAfter(1).join()).isEmpty();

    setDigests(2L, 1L, 1L);

    assertThat(check.compareAfter(1).join()).isPresent();
  }

  /// A node that is still joining is not among the members that it asks.
  @Test
  void an_entry_is_compared_again_if_only_the_others_have_agreed() {
    DivergenceCheck joining =
        new DivergenceCheck(
            new ClusterView(
                member.log, member.log, peers, peers.n1::status, any -> Optional.of(2L)));
    setDigests(1L, 1L, 1L);
    assertThat(joining.compareAfter(1).join()).isEmpty();

    setDigests(2L, 1L, 1L);

    assertThat(joining.compareAfter(1).join()).isPresent();
  }

  @Test
  void once_all_members_agree_they_are_asked_only_about_a_later_entry() {
    setDigests(1L, 1L, 1L);
    assertThat(check.compareAfter(1).join()).isEmpty();

    setDigests(2L, 1L, 1L);

    assertThat(check.compareAfter(1).join()).isEmpty();
    assertThat(check.compareAfter(2).join()).isPresent();
  }

  /// This member's digest comes first. A missing one stands for a member that is down.
  private void setDigests(@Nullable Long own, @Nullable Long second, @Nullable Long third) {
    peers.n1.digest = Optional.ofNullable(own);
    peers.n2.digest = Optional.ofNullable(second);
    peers.n3.digest = Optional.ofNullable(third);
    peers.all.forEach(peer -> peer.isUp = peer.digest.isPresent());
  }
}
