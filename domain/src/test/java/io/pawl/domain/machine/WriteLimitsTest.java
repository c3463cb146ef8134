// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static io.pawl.domain.machine.WriteLimits.MAX_KEY_BYTES;
import static io.pawl.domain.machine.WriteLimits.MAX_ROW_BYTES;
import static io.pawl.domain.machine.WriteLimits.MAX_TOTAL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The rows of a test share their bytes, so that large commands need little time and memory.
class WriteLimitsTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final int MIB = 1 << 20;

  /// Makes a change of exactly 1 MiB under a key from [#keyOf].
  private static final Bytes ROW =
      bytes(MIB - (int) WriteLimits.sizeOf(keyOf(0, 0), Optional.empty()));

  static Stream<Command> withinTheLimits() {
    return Stream.of(
        new Edit(tx -> tx.put(bytes(1), Bytes.EMPTY)),
        new Edit(tx -> tx.put(bytes(MAX_KEY_BYTES), bytes(MAX_ROW_BYTES))),
        new Edit(tx -> tx.remove(bytes(MAX_KEY_BYTES + 1))),
        new Edit(writeMebibytes(0, 120).andThen(writeMebibytes(0, 1))));
  }

  static Stream<Command> beyondTheLimits() {
    return Stream.of(
        new Edit(tx -> tx.put(Bytes.EMPTY, KEY)),
        new Edit(tx -> tx.put(bytes(MAX_KEY_BYTES + 1), KEY)),
        new Edit(tx -> tx.put(KEY, bytes(MAX_ROW_BYTES + 1))),
        new Edit(writeMebibytes(0, 120).andThen(tx -> tx.remove(KEY))));
  }

  @ParameterizedTest
  @MethodSource("withinTheLimits")
  void a_command_can_reach_each_limit(Command command) {
    assertThat(new InMemoryMachine().execute(command)).isInstanceOf(Result.Done.class);
  }

  @ParameterizedTest
  @MethodSource("beyondTheLimits")
  void a_command_beyond_a_limit_is_refused(Command command) {
    InMemoryMachine machine = new InMemoryMachine();

    assertThat(outcomeOf(machine.execute(command))).isEqualTo("WRITE_LIMIT_EXCEEDED");
    assertThat(machine.rows()).isEqualTo(machine.rows("!"));
  }

  @Test
  void an_endless_command_ends_at_the_limit() {
    Command endless = new Edit(writeMebibytes(0, Integer.MAX_VALUE));

    assertThat(outcomeOf(new InMemoryMachine().execute(endless))).isEqualTo("WRITE_LIMIT_EXCEEDED");
  }

  @Test
  void another_fault_of_a_command_is_not_taken_for_a_refusal() {
    Command failing =
        new Edit(tx -> {
          throw CoreError.STORED_VALUE_MALFORMED.fault("");
        });

    assertThatThrownBy(() -> new InMemoryMachine().execute(failing))
        .hasMessageStartingWith("STORED_VALUE_MALFORMED");
  }

  @Property(tries = 20)
  void batching_changes_no_outcome_and_no_entry_exceeds_the_limit(
      @ForAll @Size(max = 5) List<@IntRange(max = 130) Integer> mebibytes) {
    InMemoryMachine machine = new InMemoryMachine();
    List<Proposal> queue = new ArrayList<>();
    mebibytes.forEach(size -> queue.add(proposal(queue.size(), size)));
    Map<Integer, String> outcomes = new HashMap<>();

    for (int attempt = 0; attempt < mebibytes.size(); attempt++) {
      StateMachine entry = new StateMachine(machine.view());
      queue.forEach(entry::apply);
      assertThat(sizeOf(entry.pendingWrites())).isLessThan(MAX_TOTAL_BYTES + 1024);
      List<Result> results = machine.apply(queue);
      for (int n = 0; n < results.size(); n++) {
        outcomes.put(n, outcomeOf(results.get(n)));
      }
    }

    assertThat(outcomes)
        .isEqualTo(
            Maps.toMap(
                outcomes.keySet(), n -> mebibytes.get(n) > 120 ? "WRITE_LIMIT_EXCEEDED" : "done"));
    assertThat(machine.rows("row"))
        .hasSize(mebibytes.stream().mapToInt(size -> size > 120 ? 0 : size).sum());
  }

  @Test
  void a_proposal_that_overfills_its_entry_does_not_hold_up_a_smaller_one() {
    List<Proposal> entry = List.of(proposal(0, 100), proposal(1, 100), proposal(2, 1));

    assertThat(new InMemoryMachine().apply(entry))
        .map(WriteLimitsTest::outcomeOf)
        .containsExactly("done", "ENTRY_FULL", "done");
  }

  @Test
  void the_number_of_changes_is_limited_for_a_command_and_for_its_entry() {
    InMemoryMachine machine = new InMemoryMachine();
    assertThat(outcomeOf(machine.execute(removeRows(400_001)))).isEqualTo("WRITE_LIMIT_EXCEEDED");
    StateMachine entry = new StateMachine(machine.view());

    assertThat(List.of(400_000, 1))
        .map(count -> entry.apply(new Proposal(new RequestId(0, 0, count), removeRows(count))))
        .map(WriteLimitsTest::outcomeOf)
        .containsExactly("done", "ENTRY_FULL");
  }

  private static Proposal proposal(int number, int mebibytes) {
    return new Proposal(new RequestId(0, 0, number), new Edit(writeMebibytes(number, mebibytes)));
  }

  private static Consumer<CommandTransaction> writeMebibytes(int table, int count) {
    return tx -> {
      for (int n = 0; n < count; n++) {
        tx.put(keyOf(table, n), ROW);
      }
    };
  }

  private static Command removeRows(int count) {
    return new Edit(tx -> IntStream.range(0, count).forEach(n -> tx.remove(Bytes.utf8("" + n))));
  }

  private static Bytes keyOf(int table, int row) {
    return Bytes.utf8("row").concat(Rows.u64(table)).concat(Rows.u64(row));
  }

  private static long sizeOf(Map<Bytes, Optional<Bytes>> writes) {
    return writes.entrySet().stream()
        .mapToLong(write -> WriteLimits.sizeOf(write.getKey(), write.getValue()))
        .sum();
  }

  private static String outcomeOf(Result result) {
    return result instanceof Result.Refused refused ? refused.sentinel().toString() : "done";
  }

  private static Bytes bytes(int length) {
    return Bytes.wrap(new byte[length]);
  }
}
