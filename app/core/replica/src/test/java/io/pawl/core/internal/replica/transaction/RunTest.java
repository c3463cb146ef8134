// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static io.pawl.core.internal.replica.store.Direction.ASCENDING;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.call.CallObserver;
import io.pawl.core.internal.replica.transaction.Run.Access;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Write;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One run of a function, without a call around it.
final class RunTest {
  private final ScriptedReplica member = ScriptedReplica.bootstrapped();
  private final TransactionMemory memory = new TransactionMemory();
  private final TransactionMemory.Share share = memory.newShare();
  private BooleanSupplier hasCallEnded = () -> false;

  @ParameterizedTest
  @EnumSource
  void each_table_is_counted_even_if_its_name_starts_with_that_of_another(Access access) {
    put("note", "a", "b");
    put("note-archive", "a");
    put("notes", "a", "b", "c");

    SortedMap<String, Long> counts = execute(access, Run::countByTable);

    assertThat(counts)
        .containsExactly(entry("note", 2L), entry("note-archive", 1L), entry("notes", 3L));
  }

  @Test
  void a_read_cannot_write() {
    Run.Function<Boolean> write =
        run -> {
          run.put(key("note", "a"), Bytes.EMPTY, () -> {});
          return true;
        };

    assertThatThrownBy(() -> execute(Access.READ_ONLY, write))
        .hasMessageContaining("may only read");
  }

  @Test
  void a_function_does_not_start_once_its_call_has_ended() {
    AtomicInteger runs = new AtomicInteger();
    hasCallEnded = () -> true;

    assertThatThrownBy(() -> execute(Access.READ_ONLY, _ -> runs.incrementAndGet()))
        .hasMessageContaining("timed out");
    assertThat(runs).hasValue(0);
  }

  @Test
  void a_scan_stops_halfway_if_its_call_ends() {
    put("note", "a", "b", "c", "d", "e", "f");
    AtomicInteger checks = new AtomicInteger();
    hasCallEnded = () -> checks.incrementAndGet() > 4;

    assertThatThrownBy(() -> execute(Access.READ_ONLY, run -> run.count(ApplicationRows.ALL)))
        .hasMessageContaining("timed out");
  }

  @Test
  void a_read_may_load_one_page_of_the_largest_size_but_no_byte_more() {
    int rows = 4;
    long overhead = ReadWriteSet.sizeOf(key("note", "0"), Bytes.EMPTY);
    int length = (int) (TransactionLimits.MAX_READ_BYTES / rows - overhead);
    for (int row = 0; row < rows; row++) {
      put(key("note", String.valueOf(row)), Bytes.wrap(new byte[length]));
    }
    put("note", "4");
    int loaded =
        execute(Access.READ_ONLY, run -> run.scan(ApplicationRows.ALL, ASCENDING, rows).size());

    assertThat(loaded).isEqualTo(rows);
    assertThatThrownBy(() ->
            execute(Access.READ_ONLY, run -> run.scan(ApplicationRows.ALL, ASCENDING, rows + 1)))
        .hasMessageContaining("smaller pages");
  }

  /// Checking a value decodes it, which takes about as much memory again.
  @Test
  void a_value_is_not_checked_unless_there_is_memory_for_it() {
    takeAllMemory();
    AtomicInteger checks = new AtomicInteger();
    Run.Function<Boolean> largePut =
        run -> {
          run.put(key("note", "a"), Bytes.wrap(new byte[100_000]), checks::incrementAndGet);
          return true;
        };

    assertThatThrownBy(() -> execute(Access.READ_WRITE, largePut))
        .hasMessageStartingWith("OVERLOADED");
    assertThat(checks).hasValue(0);
    assertThatThrownBy(() -> execute(Access.READ_WRITE, _ -> true))
        .as("The next run of the call reserves its memory before it starts")
        .hasMessageStartingWith("OVERLOADED");
  }

  private void takeAllMemory() {
    for (int i = 0; i < 2; i++) {
      memory
          .newShare()
          .growTo(TransactionLimits.MAX_COMMIT_BYTES, TransactionLimits.MAX_READ_BYTES);
    }
  }

  private <T> T execute(Access access, Run.Function<T> function) {
    Run.Context context =
        new Run.Context(
            access,
            member.replica.transactions(),
            share,
            hasCallEnded,
            Optional.empty(),
            CallObserver.Runs.UNOBSERVED);
    return Run.execute(function, context).result().join();
  }

  private void put(String table, String... keys) {
    for (String key : keys) {
      put(key(table, key), Bytes.EMPTY);
    }
  }

  private void put(Bytes key, Bytes value) {
    member.commit(new Commit(List.of(), List.of(Write.put(key, value)), 0));
  }

  private static Bytes key(String table, String key) {
    return ApplicationRows.prefixOf(table).concat(Bytes.utf8(key));
  }
}
