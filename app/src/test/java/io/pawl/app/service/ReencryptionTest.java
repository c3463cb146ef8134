// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static io.pawl.app.service.InMemoryMember.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.service.values.Edit;
import io.pawl.app.service.values.Reencryption.Progress;
import io.pawl.domain.Command;
import io.pawl.domain.State;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReencryptionTest {
  private final ScriptedFollower follower = new ScriptedFollower();
  private final InMemoryMember member = follower.member;

  @Test
  void a_corrupt_value_is_reported_and_the_others_are_reencrypted() {
    putCorrupt("corrupt", 9);
    put("intact", 9);
    rotate();

    assertThat(step()).isEqualTo(new Progress(1, List.of("corrupt"), Optional.empty()));
    assertThat(step()).isEqualTo(new Progress(0, List.of("corrupt"), Optional.empty()));
  }

  @Test
  void corrupt_versions_do_not_block_the_reencryption_of_later_ones() {
    for (int i = 0; i < 2; i++) {
      putCorrupt("value", 1 << 20);
      put("value", 1 << 20);
    }
    rotate();

    assertThat(step()).isEqualTo(new Progress(1, List.of("value"), Optional.of("")));
    assertThat(step()).isEqualTo(new Progress(1, List.of("value"), Optional.empty()));
  }

  @Test
  void a_retried_step_skips_no_value() {
    put("a", 1 << 20);
    put("b", 1 << 20);
    rotate();
    Optional<String> key = Optional.of("1-0123456789");

    assertThat(step(key)).isEqualTo(new Progress(1, List.of(), Optional.of("0:a")));
    assertThat(step(key)).isEqualTo(new Progress(0, List.of(), Optional.of("")));
    assertThat(step()).isEqualTo(new Progress(1, List.of(), Optional.empty()));
  }

  private Progress step() {
    return step(Optional.empty());
  }

  private Progress step(Optional<String> key) {
    return InMemoryMember.resultOf(
        follower.run(InMemoryMember.OPERATOR, key, 0, () -> member.reencryption.step("")));
  }

  private void rotate() {
    follower.succeed(member.keys.rotate(Purpose.STORAGE));
  }

  private void put(String name, int length) {
    Bytes plaintext = Bytes.wrap(new byte[length]);
    follower.succeed(member.writes.put(new Edit.Store(path(name), Condition.NONE, "", plaintext)));
  }

  /** Stores an envelope that was encrypted for another name, so that it fails authentication. */
  private void putCorrupt(String name, int length) {
    ValueName source = new ValueName("source");
    put(source.value(), length);
    State state = new State(follower.leaderStore);
    Bytes envelope =
        state
            .values()
            .envelope(source, state.values().history(source).orElseThrow().newest().orElseThrow())
            .orElseThrow();
    follower.commitElsewhere(
        new Command.Write(
            0,
            List.of(
                new Put(new ValueName(name), Condition.NONE, "", envelope),
                new Delete(source, Condition.NONE, true))));
  }
}
