// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static io.pawl.core.internal.replica.RawLedger.storedKey;
import static io.pawl.core.internal.replica.call.ScriptedRows.get;
import static io.pawl.core.internal.replica.call.ScriptedRows.scan;
import static io.pawl.core.internal.replica.store.Direction.ASCENDING;
import static io.pawl.core.internal.replica.store.Direction.DESCENDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.ScriptedReplica;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.transaction.Readers;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Write;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What a function reads while the rows change. In virtual time.
final class ReadTest {
  private static final String MEBIBYTE = "x".repeat(1 << 20);

  private final ScriptedRows rows = new ScriptedRows();
  private final ScriptedReplica member = rows.member;
  private final AtomicInteger runs = new AtomicInteger();

  @ParameterizedTest
  @EnumSource
  void writes_neither_show_nor_restart_it(CallMode mode) throws Exception {
    rows.set("a", "1");
    rows.set("b", "2");

    List<Object> seen =
        call(
            mode,
            run -> {
              String first = get(run, "a");
              rows.set("a", "changed");
              rows.set("c", "added");
              member.commit(new Commit(List.of(), List.of(Write.remove(storedKey("b"))), 0));
              return List.of(
                  first,
                  get(run, "a"),
                  get(run, "c"),
                  scan(run, ASCENDING, 9),
                  scan(run, DESCENDING, 1),
                  run.count(ScriptedRows.ALL));
            });

    assertThat(seen).containsExactly("1", "1", "none", List.of("1", "2"), List.of("2"), 2L);
    assertThat(runs).hasValue(1);
  }

  @Test
  void rotations_and_retirements_do_not_restart_it() throws Exception {
    rows.set("k0", "first");
    rows.set("k1", "last");

    String last =
        call(
            CallMode.READ,
            run -> {
              get(run, "k0");
              for (Purpose purpose : Purpose.values()) {
                member.commit(new KeyChange.Retire(member.rotate(purpose)));
              }
              member.replica.keys().maintenance().run();
              return get(run, "k1");
            });

    assertThat(last).isEqualTo("last");
    assertThat(runs).hasValue(1);
  }

  @Test
  @Tag("faults")
  void beyond_the_limit_a_read_fails_and_a_transaction_runs_again() throws Exception {
    Run.Function<String> outlastsLimit =
        run -> {
          get(run, "a");
          for (int i = 0; runs.get() == 1 && i <= Readers.MAX_BYTES >> 20; i++) {
            rows.set("large", MEBIBYTE);
          }
          return get(run, "b");
        };

    assertThatThrownBy(() -> call(CallMode.READ, outlastsLimit))
        .hasMessageStartingWith("READ_EXPIRED");
    runs.set(0);
    assertThat(call(CallMode.TRANSACT, outlastsLimit)).isEqualTo("none");
    assertThat(runs).hasValue(2);
  }

  @Test
  @Tag("faults")
  void a_read_is_limited_by_its_pages_but_not_by_its_total() throws Exception {
    List<String> keys = IntStream.range(0, 9).mapToObj(Integer::toString).toList();
    keys.forEach(key -> rows.set(key, MEBIBYTE));
    Run.Function<Integer> total =
        run -> keys.stream().mapToInt(key -> get(run, key).length()).sum();

    assertThat(call(CallMode.READ, total)).isEqualTo(9 << 20);
    assertThatThrownBy(() -> call(CallMode.TRANSACT, total))
        .hasMessageStartingWith("TRANSACTION_TOO_LARGE");
    assertThatThrownBy(() -> call(CallMode.READ, run -> scan(run, ASCENDING, 8)))
        .hasMessageContaining("smaller pages");
  }

  @ParameterizedTest
  @EnumSource
  void a_repair_or_a_snapshot_restarts_it(CallMode mode, @TempDir Path directory) throws Exception {
    rows.set("a", "1");

    List<String> seen =
        call(
            mode,
            run -> {
              get(run, "a");
              if (runs.get() == 1) {
                rows.repair();
              } else if (runs.get() == 2) {
                rows.installSnapshot(directory);
              }
              return scan(run, ASCENDING, 9);
            });

    assertThat(seen).containsExactly("1");
    assertThat(runs).hasValue(3);
  }

  @ParameterizedTest
  @EnumSource
  void a_transaction_can_pop_rows_one_at_a_time(Direction direction) throws Exception {
    int count = 2000;
    IntStream.range(0, count).forEach(key -> rows.set("k" + key, ""));

    call(
        CallMode.TRANSACT,
        run -> {
          for (int i = 0; i < count; i++) {
            assertThat(run.remove(run.scan(ScriptedRows.ALL, direction, 1).firstKey())).isTrue();
          }
          return true;
        });

    long left = call(CallMode.READ, run -> run.count(ScriptedRows.ALL));
    assertThat(left).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "ASCENDING, a, 2",
    "ASCENDING, b, 2",
    "ASCENDING, c, 1",
    "DESCENDING, c, 1",
    "DESCENDING, d, 2",
    "DESCENDING, e, 2"
  })
  void a_page_conflicts_only_up_to_its_last_row(
      Direction direction, String changed, int expectedRuns) throws Exception {
    rows.set("b", "");
    rows.set("d", "");

    call(
        CallMode.TRANSACT,
        run -> {
          List<String> page = scan(run, direction, 1);
          if (runs.get() == 1) {
            member.log.commitElsewhere(rows.put(changed, "changed"));
          }
          run.put(storedKey("~result"), Bytes.EMPTY, () -> {});
          return page;
        });

    assertThat(runs).hasValue(expectedRuns);
  }

  private <T> T call(CallMode mode, Run.Function<T> function) throws Exception {
    return rows.calls
        .withTimeout(Duration.ofHours(1))
        .runAndWait(
            mode,
            run -> {
              runs.incrementAndGet();
              return function.apply(run);
            });
  }
}
