// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.state;

import static io.pawl.app.features.kv.ValueFixtures.put;
import static io.pawl.app.server.state.TestState.STORAGE;
import static io.pawl.app.server.state.TestState.TIME;
import static io.pawl.app.server.state.TestState.key;
import static io.pawl.app.server.state.TestState.registration;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pawl.app.features.kv.state.MarkKind;
import io.pawl.app.features.kv.state.ValueChange;
import io.pawl.app.features.kv.state.ValueChange.Condition;
import io.pawl.app.features.kv.state.ValueChange.Undo;
import io.pawl.app.features.kv.state.ValueName;
import io.pawl.app.features.kv.state.Write;
import io.pawl.app.server.state.TestState;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.KeyChange.Bootstrap;
import io.pawl.domain.registry.KeyChange.Rewrap;
import io.pawl.domain.registry.KeyChange.Rotate;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invalid commands cannot be constructed, so they never reach the log. */
class CommandTest {

  @Test
  void commands_are_limited_in_size() {
    assertSizes(1, 1000, size -> new Write(5, puts(size)));
    assertSizes(2, 4096, size -> new Rewrap(TIME, nCopies(size, key(STORAGE))));
    assertSizes(
        0,
        16_384,
        size ->
            new Bootstrap(
                TIME, key(STORAGE), key(STORAGE), nCopies(size, registration(STORAGE, 1))));
  }

  private static List<ValueChange> puts(int count) {
    return IntStream.range(0, count).<ValueChange>mapToObj(i -> put("a" + i)).toList();
  }

  private static void assertSizes(int min, int max, IntFunction<Command> constructor) {
    assertThatNoException().isThrownBy(() -> constructor.apply(min));
    assertThatNoException().isThrownBy(() -> constructor.apply(max));
    assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(max + 1));
    if (min > 0) {
      assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(min - 1));
    }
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

  @ParameterizedTest
  @CsvSource({
    "ROTATE, STORAGE, ''",
    "ENABLE_STORAGE_ENVELOPE, STORAGE, 01",
    "ENABLE_STORAGE_ENVELOPE, RAFT, ''",
    "ENABLE_RAFT_ENVELOPE, STORAGE, ''",
  })
  void the_kind_of_a_rotation_must_match_its_purpose_and_key(
      Rotate.Kind kind, Purpose purpose, String wrapped) {
    WrappedKey key = new WrappedKey(STORAGE, new WrappedDek(Bytes.ofHex(wrapped)));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Rotate(TIME, kind, purpose, key, registration(STORAGE, 1)));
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

  @Test
  void a_key_change_names_the_raft_key_that_it_adds() {
    Rotate rotation = TestState.rotation(Purpose.RAFT, TestState.RAFT);

    assertThat(
            List.of(
                new Bootstrap(TIME, key(STORAGE), key(TestState.RAFT), List.of()),
                rotation,
                new KeyChange.AutoRotate(STORAGE, rotation)))
        .map(change -> change.addedRaftKey().orElseThrow().id())
        .containsOnly(TestState.RAFT);
    assertThat(TestState.rotation(Purpose.STORAGE, STORAGE).addedRaftKey()).isEmpty();
  }
}
