// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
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
}
