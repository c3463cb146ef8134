// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NonceSequenceTest {
  private static final LocalEpoch EPOCH = new LocalEpoch(2);
  private static final NodeSlot SLOT = new NodeSlot(1);

  @Test
  void write_counts_are_consecutive_and_start_at_1() {
    NonceSequence nonces = SealFixtures.sequence();

    assertThat(counts(nonces, 5)).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  /// The count is unsigned, so -1 is the maximum.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 1000})
  void a_sequence_stays_exhausted_instead_of_wrapping_around(int remaining) {
    NonceSequence nonces =
        SealFixtures.sequenceAt(
            SealFixtures.CLUSTER, SealFixtures.DEK, new Nonce(SLOT, EPOCH, -remaining));

    assertThat(counts(nonces, remaining))
        .containsExactlyElementsOf(LongStream.range(-remaining, 0).boxed().toList());
    for (int i = 0; i < 3; i++) {
      assertThat(catchThrowableOfType(Fault.class, nonces::next).sentinel())
          .isEqualTo(CoreError.WRITE_COUNT_EXHAUSTED);
    }
  }

  @Test
  void to_string_identifies_the_epoch_and_shows_the_count_as_unsigned() {
    assertThat(new Nonce(SLOT, EPOCH, -1))
        .hasToString("slot 0001, epoch 2, count 18446744073709551615");
    assertThat(SealFixtures.sequence()).hasToString("nonces of " + SealFixtures.registration(7));
  }

  private static List<Long> counts(NonceSequence nonces, int count) {
    return Stream.generate(nonces::next).limit(count).map(Nonce::counter).toList();
  }
}
