// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static io.pawl.secrets.features.kv.ValueFixtures.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pawl.domain.machine.Priority;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Invalid commands cannot be constructed, so they never reach the log. */
class WriteTest {
  @Test
  void a_write_has_1_to_1000_changes() {
    assertThatNoException().isThrownBy(() -> new Write(5, puts(1)));
    assertThatNoException().isThrownBy(() -> new Write(5, puts(1000)));
    assertThatIllegalArgumentException().isThrownBy(() -> new Write(5, puts(0)));
    assertThatIllegalArgumentException().isThrownBy(() -> new Write(5, puts(1001)));
  }

  private static List<ValueChange> puts(int count) {
    return IntStream.range(0, count).<ValueChange>mapToObj(i -> put("a" + i)).toList();
  }

  @Test
  void a_write_cannot_change_a_value_twice() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Write(5, List.of(put("a"), put("a"))));
  }

  /** An undo copies a ciphertext, so many undos would turn a small entry into a huge commit. */
  @Test
  void an_undo_must_be_the_only_change_in_its_write() {
    Undo undo = new Undo(new ValueName("a"), Condition.NONE);

    assertThatIllegalArgumentException().isThrownBy(() -> new Write(5, List.of(undo, put("b"))));
  }

  @Test
  void only_a_single_deletion_or_mark_counts_as_a_purge() {
    ValueName name = new ValueName("a");
    ValueChange delete = new ValueChange.Delete(name, Condition.NONE, true);
    ValueChange destroy = new ValueChange.Mark(name, MarkKind.DESTROY, List.of(1L));

    assertThat(Stream.of(List.of(delete), List.of(destroy), List.of(delete, put("b")), puts(1)))
        .map(changes -> new Write(0, changes).priority())
        .containsExactly(Priority.PURGE, Priority.PURGE, Priority.ROUTINE, Priority.ROUTINE);
  }
}
