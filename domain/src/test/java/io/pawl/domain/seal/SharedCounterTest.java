// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.WriterRow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedCounterTest {
  private final SharedCounter counter = new SharedCounter(SealFixtures.CLUSTER, 5, 6);

  @Test
  void sequences_for_the_same_epoch_never_repeat_a_nonce() {
    NonceSequence first = noncesGrantedTo(counter).orElseThrow();
    NonceSequence second = noncesGrantedTo(counter).orElseThrow();

    assertThat(List.of(first.next(), second.next(), first.next())).doesNotHaveDuplicates();
    assertThat(counter.noncesIssued()).isEqualTo(3);
    assertThat(second.issued()).isEqualTo(3);
  }

  @Test
  void the_epoch_of_another_process_yields_no_nonces() {
    assertThat(noncesGrantedTo(new SharedCounter(SealFixtures.CLUSTER, 4, 6))).isEmpty();
    assertThat(noncesGrantedTo(new SharedCounter(SealFixtures.CLUSTER, 5, 7))).isEmpty();
  }

  private Optional<NonceSequence> noncesGrantedTo(SharedCounter holder) {
    LocalEpoch epoch = new LocalEpoch(3);
    return counter.nonces(
        SealFixtures.DEK, new WriterRow(SealFixtures.NODE, epoch, epoch, holder.incarnation()));
  }
}
