// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

/** The queries of a {@link State} and the writes of a {@link CommandTransaction}. */
class StateTest {
  private static final Bytes TABLE = Bytes.utf8("m|");
  private static final Bytes BEFORE = Bytes.utf8("l");
  private static final Bytes AFTER = Bytes.utf8("n");

  @Property
  void pages_list_each_row_of_a_table_once_and_in_order(
      @ForAll @Size(max = 8) Set<@AlphaChars @StringLength(max = 2) String> names,
      @ForAll @IntRange(min = 1, max = 4) int limit) {
    State state = withRows(names, Bytes.EMPTY).view();
    List<String> sorted = names.stream().sorted().toList();

    Stream<List<String>> pages = StatePage.all(after -> page(state, after, limit));

    assertThat(pages.limit(names.size() + 1L)).isEqualTo(Lists.partition(sorted, limit));
    assertThat(page(state, Optional.empty(), limit).next(name -> name))
        .isEqualTo(names.size() > limit ? Optional.of(sorted.get(limit - 1)) : Optional.empty());
  }

  @Property
  void a_stream_has_each_row_of_a_table_once_and_in_order(
      @ForAll @Size(max = 8) Set<@AlphaChars @StringLength(max = 2) String> names) {
    State state = withRows(names, Bytes.wrap(new byte[StatePage.MAX_BYTES / 2])).view();

    assertThat(state.names(TABLE).limit(names.size() + 1L))
        .isEqualTo(names.stream().sorted().toList());
  }

  @Test
  void a_page_ends_with_the_row_that_fills_it() {
    Bytes half = Bytes.wrap(new byte[StatePage.MAX_BYTES / 2 - keyOf("a").length()]);
    State state = withRows(Set.of("a", "b", "c"), half).view();

    assertThat(page(state, Optional.empty(), 10))
        .isEqualTo(new StatePage<>(List.of("a", "b"), true));
  }

  @Test
  void a_page_does_not_count_the_rows_that_its_filter_rejects() {
    State state = withRows(Set.of("a", "b", "c"), Bytes.EMPTY).view();

    assertThat(state.page(TABLE, TABLE, 1, keyOf("b")::equals, (key, row) -> Rows.string(key)))
        .isEqualTo(new StatePage<>(List.of("b"), false));
  }

  @Test
  void an_observer_sees_lookups_but_not_scans() {
    Map<Bytes, Optional<Bytes>> seen = new HashMap<>();
    State state = withRows(Set.of("a", "b"), Bytes.EMPTY).view().observedBy(seen::put);

    assertThat(state.get(keyOf("a"))).isPresent();
    assertThat(state.get(keyOf("c"))).isEmpty();
    assertThat(page(state, Optional.empty(), 10).items()).containsExactly("a", "b");

    assertThat(seen)
        .isEqualTo(Map.of(keyOf("a"), Optional.of(Bytes.EMPTY), keyOf("c"), Optional.empty()));
  }

  private static InMemoryMachine withRows(Set<String> names, Bytes row) {
    InMemoryMachine machine = InMemoryMachine.withRegistry();
    machine.putRow(BEFORE, row);
    machine.putRow(AFTER, row);
    names.forEach(name -> machine.putRow(keyOf(name), row));
    return machine;
  }

  private static StatePage<String> page(State state, Optional<String> after, int limit) {
    Bytes from = after.map(name -> Rows.successor(keyOf(name))).orElse(TABLE);
    return state.page(TABLE, from, limit, (key, row) -> Rows.string(key));
  }

  private static Bytes keyOf(String name) {
    return TABLE.concat(Bytes.utf8(name));
  }
}
