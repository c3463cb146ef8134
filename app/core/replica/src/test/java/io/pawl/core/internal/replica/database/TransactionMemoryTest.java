// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.database;

import static io.pawl.core.internal.replica.Ledger.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.fault.CoreError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TransactionMemoryTest {
  private static final int MODEST_BYTES = 100_000;

  private final ScriptedReplica member = ScriptedReplica.bootstrapped(CommitSlice.CATALOG);

  @Test
  void modest_runs_that_a_spike_has_refused_all_fit_afterwards() {
    TransactionMemory memory = new TransactionMemory();
    List<TransactionMemory.Share> spike = Stream.generate(memory::newShare).limit(2).toList();
    List<TransactionMemory.Share> modest = Stream.generate(memory::newShare).limit(50).toList();
    spike.forEach(it -> it.growTo(Transaction.MAX_COMMIT_BYTES, Transaction.MAX_READ_BYTES));
    for (TransactionMemory.Share share : modest) {
      assertThatThrownBy(() -> share.growTo(0, MODEST_BYTES)).hasMessageStartingWith("OVERLOADED");
      assertThatThrownBy(share::startRun).hasMessageStartingWith("OVERLOADED");
    }

    spike.forEach(TransactionMemory.Share::close);

    assertThatNoException().isThrownBy(() -> modest.forEach(TransactionMemory.Share::startRun));
  }

  @Test
  void small_runs_count_while_they_wait_for_one_of_pawls_threads() {
    List<Runnable> functions = new ArrayList<>();
    TransactionMemory memory = new TransactionMemory();
    Call.Policy policy =
        new Call.Policy(Set.of(), Calls.TIMEOUT, Duration.ZERO, CoreError.TRANSACTION_TIMED_OUT);
    Transaction.Function<Boolean> function =
        tx -> {
          tx.put(ENTRIES, "key", "value");
          return true;
        };
    new Call<>(
            () -> member.replica,
            member.time,
            TestStates.ENTROPY,
            policy,
            new TransactionAttempts<>(function, functions::add, memory.newShare()))
        .start();
    member.time.runUntil(() -> !functions.isEmpty());

    functions.get(0).run();

    assertThatThrownBy(() -> memory.newShare().startCommit(4 * Transaction.MAX_COMMIT_BYTES))
        .hasMessageStartingWith("OVERLOADED");
  }

  @Test
  void a_run_that_times_out_while_its_member_registers_an_epoch_is_dropped() {
    member.log.script.add(
        registration -> {
          member.advance(Duration.ofSeconds(2));
          return member.log.commit(registration);
        });

    CompletableFuture<Void> call =
        member.database.run(Duration.ofSeconds(1), tx -> tx.put(ENTRIES, "key", "value"));

    assertThatThrownBy(() -> member.await(call)).hasMessageContaining("TRANSACTION_TIMED_OUT");
    member.advance(Duration.ofSeconds(1));
    assertThat(member.replica.sessions().encryptionsUnder(member.ring().activeStorage())).isZero();
  }
}
