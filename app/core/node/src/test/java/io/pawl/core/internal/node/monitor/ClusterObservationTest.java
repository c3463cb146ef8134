// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClusterObservationTest {
  private static final KeyRing RING =
      KeyRing.initial(
          key(1, Purpose.STORAGE, 1),
          key(2, Purpose.RAFT, 1),
          KekHistory.startingWith(new KekId(1)));

  @Test
  void everyChangeToTheKeysBetweenTwoObservationsIsReported() {
    KeyRing later =
        RING.rotatedTo(key(9, Purpose.STORAGE, 2))
            .rotatedTo(key(5, Purpose.STORAGE, 3))
            .without(new DekId(1));

    assertThat(changesTo(RING)).isEmpty();
    assertThat(changesTo(later))
        .containsExactly(
            "Rotated the storage key to key 9.",
            "Rotated the storage key to key 5.",
            "Key 1 was retired.");
    assertThat(changesTo(RING.rewrapped(List.of(wrapped(11), wrapped(12)))))
        .containsExactly("The keys were rewrapped with a new KEK.");
  }

  @Test
  void aJoiningNodeDoesNotReportTheConfigurationsThatItReplays() {
    RaftMember self = new RaftMember("n3-1", "n3:1", "n3:2");
    RaftMember removed = new RaftMember("n1-1", "n1:1", "n1:2");
    ClusterObservation replaying =
        new ClusterObservation(
            TestStatuses.of(self, MemberRole.JOINING, new DiskSpace(0, 0)),
            List.of(removed),
            List.of(new Report(removed, Optional.empty())),
            Optional.empty(),
            Optional.empty());

    assertThat(ClusterChanges.between(Optional.empty(), replaying))
        .singleElement()
        .satisfies(change -> assertThat(change.message()).startsWith("Running as member"));
  }

  private static Stream<String> changesTo(KeyRing ring) {
    return ClusterChanges.keys(Optional.of(RING), ring).map(ClusterChanges.Change::message);
  }

  private static RingKey key(int id, Purpose purpose, long revision) {
    return new RingKey(
        new WrappedKey(new DekId(id), wrapped(id)), purpose, new CreatedAt(1), revision);
  }

  private static WrappedDek wrapped(int seed) {
    return new WrappedDek(Bytes.utf8("wrapped " + seed));
  }
}
