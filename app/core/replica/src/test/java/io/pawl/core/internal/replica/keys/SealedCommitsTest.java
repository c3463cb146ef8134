// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static io.pawl.core.internal.replica.keys.LoglessMember.newId;
import static io.pawl.core.internal.replica.keys.LoglessMember.sealer;
import static io.pawl.core.internal.replica.keys.LoglessMember.unsealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.commit.Write;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How the log's cipher admits, authenticates and opens sealed commits while the keys change.
final class SealedCommitsTest {
  private static final Bytes KEY = RawLedger.storedKey("key");
  private static final Commit COMMIT =
      new Commit(List.of(), List.of(Write.put(KEY, Bytes.utf8("value"))), 0);

  private final Proposal rotation = unsealed(TestStates.rotation(3, Purpose.RAFT));
  private final LoglessMember leader = LoglessMember.bootstrapped();

  @Test
  void a_leader_admits_nothing_before_the_bootstrap_of_its_own_log() {
    LoglessMember first = new LoglessMember();
    first.verify(first.firstEntry());
    Proposal own = unsealed(first.cipher.bootstrap().orElseThrow());
    Proposal foreign = unsealed(TestStates.firstKeys(KEK, ClusterVersion.SUPPORTED));
    Sealer sealer = sealer(first.keys.keystore(), leader.ring().activeRaft());

    Proposal refusable =
        new Proposal(TestStates.ENTROPY.requestId(/* seenRevision= */ 1), own.command());

    for (Proposal early :
        List.of(foreign, refusable, rotation, SealedCommand.seal(newId(), COMMIT, sealer))) {
      assertThatThrownBy(() -> first.cipher.admit(early)).hasMessageStartingWith("NO_LEADER");
    }
    assertThat(first.cipher.admit(own)).isEqualTo(own);
  }

  /// Otherwise, the log would need a key that no MAC names, and that could be retired.
  @Test
  void a_batch_is_refused_if_the_key_was_rotated_while_its_commit_was_queued() {
    Proposal queued = leader.seal(COMMIT);
    assertThat(leader.cipher.admit(queued).command()).isEqualTo(COMMIT);

    leader.apply(leader.append(rotation));
    leader.keys.refresh(leader.ring());

    assertThatThrownBy(() -> leader.append(leader.seal(COMMIT), queued))
        .hasMessageStartingWith("NO_LEADER");
    assertThatThrownBy(() -> leader.cipher.admit(queued)).hasMessageStartingWith("KEY_REPLACED");
  }

  @Test
  void a_leader_that_lacks_the_active_key_refuses_commits_under_it_without_asking_the_kek() {
    leader.apply(leader.append(rotation));
    DekId active = leader.ring().activeRaft();
    UnwrappedKeys others = new UnwrappedKeys(KEK, new Keystore(TestStates.CLUSTER));
    others.load(leader.ring());
    Proposal commit = SealedCommand.seal(newId(), COMMIT, sealer(others.keystore(), active));
    leader.kek.isDown = true;

    assertThatThrownBy(() -> leader.cipher.admit(commit)).hasMessageStartingWith("KEY_REPLACED");
    assertThat(leader.cipher.isWaitingFor(active)).isTrue();
    assertThat(leader.cipher.isWaitingFor(new DekId(99))).as("for an invented key").isFalse();

    leader.kek.isDown = false;
    leader.keys.refresh(leader.ring());

    assertThat(leader.cipher.isWaitingFor(active)).isFalse();
    assertThat(leader.cipher.admit(commit).command()).isEqualTo(COMMIT);
  }

  @Test
  void a_commit_that_follows_a_rotation_within_one_entry_takes_effect() {
    List<Result> results = leader.apply(leader.append(rotation, leader.seal(COMMIT)));

    assertThat(results).hasSize(2).hasOnlyElementsOfType(Result.Done.class);
    assertThat(leader.applier.state().get(KEY)).isPresent();
  }

  /// Skipping the command would let this member's state diverge from the others'.
  @Test
  void an_authentic_entry_whose_command_does_not_open_is_not_applied() {
    LogPosition before = leader.applier.applied();
    Proposal moved = new Proposal(newId(), leader.seal(COMMIT).command());

    for (Proposal invalid : List.of(moved, unsealed(COMMIT))) {
      byte[] entry = leader.append(leader.seal(COMMIT), invalid);

      assertThatThrownBy(() -> leader.apply(entry)).hasMessageStartingWith("INTEGRITY");
    }
    assertThat(leader.applier.applied()).isEqualTo(before);
  }

  @Test
  void a_member_that_has_verified_its_first_entry_no_longer_needs_the_kek(@TempDir Path directory) {
    LoglessMember first = new LoglessMember();
    byte[] bootstrap = first.firstEntry();
    first.apply(bootstrap);
    LoglessMember follower = new LoglessMember();
    follower.verify(bootstrap);
    follower.kek.isDown = true;
    Path snapshot = directory.resolve("snapshot");

    assertThatNoException()
        .isThrownBy(() -> {
          follower.apply(bootstrap);
          follower.apply(first.append(first.seal(COMMIT)));
          follower.applier.writeSnapshot(snapshot);
        });

    first.applier.readSnapshot(snapshot);
    assertThat(first.applier.state().get(KEY)).isPresent();
  }
}
