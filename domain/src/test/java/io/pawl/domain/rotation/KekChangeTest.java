// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.collect.Lists;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.Result;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KekChangeTest {
  private static final KekId A = KeyFixtures.KEK;
  private static final KekId B = KekId.parse("0000000b");
  private static final KekId C = KekId.parse("0000000c");

  private final InMemoryMachine machine = new InMemoryMachine();

  @BeforeEach
  void bootstrap() {
    machine.execute(KeyFixtures.bootstrap(KeyFixtures.STORAGE, KeyFixtures.RAFT)).orThrow();
  }

  @Test
  void a_former_kek_is_needed_until_it_is_released() {
    machine.execute(replace(A, B)).orThrow();
    assertThat(history()).isEqualTo(new KekHistory(B, List.of(A), 1));

    machine.execute(new KekChange.Release(B)).orThrow();
    machine.execute(replace(B, C)).orThrow();

    assertThat(history().stillNeeded()).containsExactly(B);
    assertThat(history().released()).containsExactly(A);
  }

  @Test
  void a_former_kek_never_returns() {
    machine.execute(replace(A, B)).orThrow();

    assertThat(machine.execute(replace(B, A))).isEqualTo(kekChanged());
    assertThat(history().replacedBy(A)).isEqualTo(history());
  }

  @Test
  void a_release_is_refused_if_the_kek_has_changed_since_the_erasure_began() {
    machine.execute(replace(A, B)).orThrow();

    assertThat(machine.execute(new KekChange.Release(A))).isEqualTo(kekChanged());
    assertThat(history().stillNeeded()).containsExactly(A);
  }

  @Test
  void a_history_is_bounded_and_consistent() {
    List<KekId> most =
        IntStream.range(100, 100 + KekHistory.MAX_FORMER).mapToObj(KekId::new).toList();
    KekHistory full = new KekHistory(A, most, KekHistory.MAX_FORMER);

    assertThat(full.replacedBy(B).stillNeeded()).hasSameSizeAs(most).startsWith(A);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new KekHistory(A, Lists.asList(B, most.toArray(KekId[]::new)), 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new KekHistory(A, List.of(A), 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new KekHistory(A, List.of(B), 2));
    assertThatIllegalArgumentException().isThrownBy(() -> new KekHistory(A, List.of(B), -1));
  }

  private static Command replace(KekId from, KekId to) {
    List<WrappedKey> keys =
        List.of(KeyFixtures.key(KeyFixtures.STORAGE), KeyFixtures.key(KeyFixtures.RAFT));
    return new KekChange.Replace(from, to, keys);
  }

  private static Result kekChanged() {
    return Refusal.of(RefusalCode.KEK_CHANGED).toResult();
  }

  private KekHistory history() {
    return KeyRing.storedIn(machine.view()).orElseThrow().kekHistory();
  }
}
