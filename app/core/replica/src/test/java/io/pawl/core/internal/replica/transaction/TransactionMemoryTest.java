// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TransactionMemoryTest {
  private static final int MODEST_BYTES = 100_000;

  @Test
  void modest_runs_that_a_spike_has_refused_all_fit_afterwards() {
    TransactionMemory memory = new TransactionMemory();
    List<TransactionMemory.Share> spike = Stream.generate(memory::newShare).limit(2).toList();
    List<TransactionMemory.Share> modest = Stream.generate(memory::newShare).limit(50).toList();
    spike.forEach(
        it -> it.growTo(TransactionLimits.MAX_COMMIT_BYTES, TransactionLimits.MAX_READ_BYTES));
    for (TransactionMemory.Share share : modest) {
      assertThatThrownBy(() -> share.growTo(0, MODEST_BYTES)).hasMessageStartingWith("OVERLOADED");
      assertThatThrownBy(share::startRun).hasMessageStartingWith("OVERLOADED");
    }

    spike.forEach(TransactionMemory.Share::close);

    assertThatNoException().isThrownBy(() -> modest.forEach(TransactionMemory.Share::startRun));
  }

  @Test
  void a_read_holds_memory_only_while_it_scans() {
    ScriptedReplica member = ScriptedReplica.bootstrapped(CommitSlice.CATALOG);
    member.await(RawLedger.put(member.calls, "key", "x".repeat(MODEST_BYTES)));
    member.log.catchUp();
    TransactionMemory memory = new TransactionMemory();
    Run.Context context =
        new Run.Context(
            Run.Access.READ_ONLY,
            member.replica.storage().transactions(),
            member.replica.keys().cipher(),
            memory.newShare(),
            () -> false,
            Optional.empty());
    Range<Bytes> range = Footprint.rangeOf(RawLedger.storedKey("key"));

    Run.Finished<Integer> read =
        Run.of(run -> run.scan(range, Direction.ASCENDING, 1).size(), context);

    assertThat(read.result()).isCompletedWithValue(1);
    for (int i = 0; i < 2; i++) {
      memory
          .newShare()
          .growTo(TransactionLimits.MAX_COMMIT_BYTES, TransactionLimits.MAX_READ_BYTES);
    }
    assertThatThrownBy(() -> Run.of(run -> run.scan(range, Direction.ASCENDING, 1), context))
        .hasMessageStartingWith("OVERLOADED");
  }
}
