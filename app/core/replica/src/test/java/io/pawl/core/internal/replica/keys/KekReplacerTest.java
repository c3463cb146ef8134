// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedPeers;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.call.KeyCalls;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.rotation.KekChange;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.kek.KekReplacement;
import io.pawl.ports.testkit.InMemoryKek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The steps of a replacement of the KEK, in virtual time.
final class KekReplacerTest {
  private static final Kek OLD = TestStates.KEK;
  private static final Kek NEW = new InMemoryKek(2);

  private final ScriptedReplica member = ScriptedReplica.bootstrapped();
  private final KeyCalls keys = member.keys;

  @Test
  void afterward_the_new_kek_alone_decrypts_the_data() {
    member.await(RawLedger.put(member.calls, "key", "value"));
    installNewKek();

    replaceKek();

    member.restart(NEW);
    assertThat(member.await(RawLedger.get(member.calls, "key"))).contains("value");
    assertThatThrownBy(() -> member.restart(OLD)).hasMessageStartingWith("KEK_MISMATCH");
  }

  @Test
  void it_replaces_every_key_and_rewrites_the_files_as_often_as_a_rekey() {
    List<String> ofRekey = rewritesDuring(() -> keys.rekey(progress -> {}));
    List<DekId> old = keyIds();
    installNewKek();

    List<String> ofReplacement = rewritesDuring(() -> keys.replaceKek(progress -> {}));

    assertThat(ofReplacement).isEqualTo(ofRekey).containsExactly("compaction", "erasure");
    assertThat(keyIds()).hasSize(2).doesNotContainAnyElementsOf(old);
  }

  /// Plays a member whose log needs every key of the ring until it is compacted.
  private List<String> rewritesDuring(Supplier<CompletableFuture<Void>> call) {
    List<String> rewrites = new ArrayList<>();
    Set<DekId> inLog = new HashSet<>(keyIds());
    ScriptedPeers.Peer peer = member.peers.n2;
    peer.needsKey = inLog::contains;
    peer.onErasure = () -> rewrites.add("erasure");
    peer.onCompaction =
        () -> {
          rewrites.add("compaction");
          inLog.clear();
        };
    member.await(call.get());
    return rewrites;
  }

  /// The proposals are the rewrap, two rotations, two retirements and the release.
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void it_finishes_although_a_leader_is_lost_before_it_responds(int earlierProposals) {
    List<DekId> old = keyIds();
    installNewKek();
    for (int i = 0; i < earlierProposals; i++) {
      member.log.script.add(member.log::commit);
    }
    member.log.loseNextResponse(() -> {});

    replaceKek();

    assertThat(member.log.script).isEmpty();
    assertThat(keyIds()).hasSize(2).doesNotContainAnyElementsOf(old);
    assertThat(member.ring().kekHistory().released()).containsExactly(KekChoice.idOf(OLD));
  }

  /// A member of Pawl 6.0 releases the old KEK after it has only rewrapped the keys.
  @Test
  void it_replaces_the_keys_even_if_the_old_kek_has_been_released() {
    List<DekId> old = keyIds();
    installNewKek();
    rewrapElsewhere();
    member.commit(new KekChange.Release(KekChoice.idOf(NEW)));

    replaceKek();

    assertThat(keyIds()).hasSize(2).doesNotContainAnyElementsOf(old);
  }

  @Test
  void a_rekey_that_overlaps_a_rewrap_does_not_release_the_old_kek() {
    installNewKek();

    member.await(
        keys.rekey(progress -> {
          if (progress.stage() == Rekey.Stage.ERASING) {
            rewrapElsewhere();
          }
        }));

    assertThat(member.ring().kekHistory().stillNeeded()).containsExactly(KekChoice.idOf(OLD));
  }

  @Test
  void nothing_is_rewrapped_while_a_member_could_not_erase_its_files() {
    installNewKek();
    KeyRing before = member.ring();

    member.peers.n2.nextSnapshotBytes = 2 << 20;
    assertThatThrownBy(this::replaceKek).hasMessageContainingAll("DISK_SPACE_LOW", "n2");
    member.peers.n2.nextSnapshotBytes = 0;
    member.peers.n3.onErasureCheck =
        () -> {
          throw StoreError.DIRECTORY_UNWRITABLE.fault("Read-only.");
        };
    assertThatThrownBy(this::replaceKek).hasMessageContainingAll("MEMBERS_NOT_READY", "n3");

    assertThat(member.ring()).isEqualTo(before);
  }

  @Test
  void nothing_is_rewrapped_until_the_new_kek_is_the_current_one_on_every_member() {
    installNewKek();
    KeyRing before = member.ring();

    for (List<Kek> keks : List.of(List.of(OLD), List.of(OLD, NEW))) {
      member.peers.n3.keks = keks;
      assertRefusedWithoutRetry("n3 does not have the new KEK");
    }
    member.peers.n3.isUp = false;
    assertThatThrownBy(this::replaceKek).hasMessageContaining("n3 is unreachable");

    assertThat(member.ring()).isEqualTo(before);
  }

  @Test
  void it_begins_once_an_unreachable_member_responds_again() {
    installNewKek();
    member.peers.n3.isUp = false;
    CompletableFuture<Void> replacement = keys.replaceKek(progress -> {});
    member.advance(Duration.ofSeconds(20));

    member.peers.n3.isUp = true;

    member.await(replacement);
    assertThat(member.ring().kekHistory().released()).containsExactly(KekChoice.idOf(OLD));
  }

  @Test
  void a_rewrap_that_would_miss_a_new_key_is_not_reported_as_done() {
    installNewKek();
    member.log.script.add(proposal -> {
      member.rotate(Purpose.STORAGE);
      return member.log.commit(proposal);
    });

    assertThatThrownBy(this::replaceKek).hasMessageContaining("KEY_RING_CHANGED");
  }

  @Test
  void the_old_kek_is_released_only_once_every_member_has_erased_its_files() {
    installNewKek();
    member.peers.n3.onErasure =
        () -> {
          throw StoreError.DISK_SPACE_LOW.fault("No room.");
        };

    assertThatThrownBy(this::replaceKek)
        .hasMessageContainingAll("COMPACTION_INCOMPLETE", "n3", "No room.");
    assertThat(member.ring().kekHistory().stillNeeded()).containsExactly(KekChoice.idOf(OLD));

    // The operator may already have removed the old KEK from a member that no longer needs it.
    member.restart(NEW);
    member.peers.n3.onErasure = () -> {};
    replaceKek();
    assertThat(member.ring().kekHistory().released()).containsExactly(KekChoice.idOf(OLD));
  }

  /// The error itself says that its request had no effect, which would invite a rollback.
  @Test
  void a_failure_after_the_rewrap_says_that_the_replacement_is_unfinished() {
    installNewKek();

    assertThatThrownBy(
            () -> member.await(keys.replaceKek(progress -> member.peers.n3.isUp = false)))
        .hasMessageContainingAll("MEMBERS_NOT_READY", "Keep both KEKs");
  }

  @Test
  void a_key_that_was_wrapped_just_before_a_rewrap_is_generated_again() {
    installNewKek();
    member.log.script.add(proposal -> {
      rewrapElsewhere();
      return member.log.commit(proposal);
    });

    member.await(keys.rotate(Purpose.STORAGE));

    member.log.catchUp();
    member.restart(NEW);
    assertThat(member.ring().keys()).hasSize(3);
  }

  @Test
  void a_replacement_with_swapped_keks_is_refused() {
    member.restart(new KekReplacement(OLD, NEW));
    member.peers.all.forEach(peer -> peer.keks = List.of(OLD, NEW));

    assertThatThrownBy(this::replaceKek).hasMessageContaining("KEKS_SWAPPED");
  }

  @Test
  void a_kek_whose_id_has_changed_still_wraps_keys_and_can_be_replaced() {
    Kek moved = movedKek();
    member.restart(new KekReplacement(NEW, moved));
    member.peers.all.forEach(peer -> peer.keks = List.of(NEW, moved));

    member.await(keys.rotate(Purpose.RAFT));
    replaceKek();
    replaceKek();

    assertThat(member.ring().kekHistory().released())
        .containsExactly(KekChoice.idOf(moved), KekChoice.idOf(OLD));
  }

  @Test
  void one_key_under_two_ids_is_not_replaced_with_itself() {
    member.restart(new KekReplacement(movedKek(), OLD));
    member.peers.all.forEach(peer -> peer.keks = List.of(movedKek(), OLD));

    assertRefusedWithoutRetry("are the same key");
  }

  @Test
  void a_member_with_one_kek_refuses_a_replacement() {
    assertRefusedWithoutRetry("only one KEK");
  }

  private void assertRefusedWithoutRetry(String reason) {
    long start = member.time.nanos();

    assertThatThrownBy(this::replaceKek).hasMessageContainingAll("NEW_KEK_REQUIRED", reason);

    assertThat(member.time.nanos()).as("The virtual time").isEqualTo(start);
  }

  /// The old KEK, as when its key service has moved to another URL.
  private static Kek movedKek() {
    return new InMemoryKek(1) {
      @Override
      public String id() {
        return "0123abcd";
      }
    };
  }

  private void installNewKek() {
    member.restart(new KekReplacement(NEW, OLD));
    member.peers.all.forEach(peer -> peer.keks = List.of(NEW, OLD));
  }

  private void rewrapElsewhere() {
    member.commit(member.replica.keys().generator().rewrap(member.ring()));
  }

  private void replaceKek() {
    member.await(keys.replaceKek(progress -> {}));
  }

  private List<DekId> keyIds() {
    return member.ring().keys().stream().map(RingKey::id).toList();
  }
}
