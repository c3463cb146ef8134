// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.keys.KeyListing;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.kek.KekReplacement;
import io.pawl.ports.testkit.InMemoryKek;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Which threads an operation on keys uses, and when it gives them back. In virtual time, the
/// test's own thread stands for the small pool of tasks that block.
final class OperationThreadsTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);

  private final ScriptedReplica member = ScriptedReplica.bootstrapped();
  private final KeyCalls keys = member.keys;

  @Test
  void every_operation_uses_the_kek_only_in_the_small_pool() {
    Set<Thread> users = new HashSet<>();
    Kek next = observedKek(2, users);
    member.restart(new KekReplacement(next, observedKek(1, users)));
    member.peers.all.forEach(peer -> peer.keks = List.of(next, TestStates.KEK));
    users.clear();

    member.await(keys.rotate(Purpose.RAFT));
    member.await(keys.rekey(_ -> {}));
    member.await(keys.replaceKek(_ -> {}));
    member.await(keys.scheduleRotation(Duration.ofHours(1)));
    member.advance(Duration.ofHours(1));
    member.runJobs();

    assertThat(member.ring().keys()).hasSize(4);
    assertThat(users).as("The threads that use the KEK").containsExactly(Thread.currentThread());
  }

  private static Kek observedKek(int seed, Set<Thread> users) {
    return new InMemoryKek(seed) {
      @Override
      public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
        users.add(Thread.currentThread());
        return super.wrap(binding, dek);
      }
    };
  }

  @Test
  void a_listener_runs_on_the_callers_thread_only_if_the_caller_is_waiting() {
    Set<Thread> ofBlocking = new HashSet<>();
    Set<Thread> ofAsync = new HashSet<>();

    member.calls.await(it -> new KeyCalls(it).rekey(_ -> ofBlocking.add(Thread.currentThread())));
    member.await(keys.rekey(_ -> ofAsync.add(Thread.currentThread())));

    assertThat(ofBlocking).containsExactly(Thread.currentThread());
    assertThat(ofAsync).hasSize(1).doesNotContain(Thread.currentThread());
  }

  @Test
  void the_listener_of_an_asynchronous_rekey_holds_a_slot() {
    Set<Integer> freeSlots = new HashSet<>();

    member.await(keys.rekey(_ -> freeSlots.add(countFreeSlots())));

    assertThat(freeSlots).as("The free slots").containsExactly(Calls.MAX_CALLS - 1);
    assertThat(countFreeSlots()).isEqualTo(Calls.MAX_CALLS);
  }

  /// Starts calls that cannot get further than their barrier, until one is refused.
  private int countFreeSlots() {
    member.log.hasQuorum = false;
    List<CompletableFuture<KeyListing>> admitted =
        Stream.generate(keys::list).takeWhile(call -> !call.isDone()).toList();
    admitted.forEach(call -> call.cancel(false));
    member.log.hasQuorum = true;
    return admitted.size();
  }

  @Test
  void a_call_that_waits_for_a_quorum_holds_no_thread() {
    member.log.hasQuorum = false;
    CompletableFuture<?> rotation = keys.rotate(Purpose.RAFT);

    member.advance(MOMENT);

    assertThat(rotation).isNotDone();
    assertThat(member.time.waitingForks()).as("The waiting threads").isZero();
  }

  @Test
  void canceling_a_rekey_frees_its_threads_although_a_member_never_responds() {
    CompletableFuture<Void> rekey = startRekeyThatHangs();

    rekey.cancel(false);
    member.advance(MOMENT);

    assertThat(member.time.waitingForks()).as("The waiting threads").isZero();
  }

  @Test
  void an_abort_ends_a_rekey_and_frees_its_threads() {
    CompletableFuture<Void> rekey = startRekeyThatHangs();

    member.calls.abort(StoreError.STORE_CLOSED.fault("Stopped."));

    assertThatThrownBy(() -> member.await(rekey))
        .hasMessageContainingAll("STORE_CLOSED", "Call it again");
    member.advance(MOMENT);
    assertThat(member.time.waitingForks()).as("The waiting threads").isZero();
  }

  private CompletableFuture<Void> startRekeyThatHangs() {
    CompletableFuture<Void> rekey =
        keys.rekey(_ -> member.peers.n3.delay = new CompletableFuture<>());
    member.advance(MOMENT);
    assertThat(member.time.waitingForks()).as("The procedure, and its current step").isEqualTo(2);
    return rekey;
  }
}
