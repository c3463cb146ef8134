// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

final class TableEditsProperties {
  private static final Bytes KEY = Bytes.utf8("m|a");
  private static final Bytes COUNTER = Bytes.utf8("m|size");

  @Property
  void a_counter_follows_the_size_of_its_row_and_is_removed_with_it(
      @ForAll @Size(max = 4) List<byte[]> rows) {
    TestState state = new TestState();

    for (byte[] row : rows) {
      state.execute(new Edit(tx -> TableEdits.putCounted(tx, KEY, Bytes.copyOf(row), COUNTER)));
      assertThat(state.view().counter(COUNTER)).isEqualTo((long) KEY.length() + row.length);
    }
    state.execute(new Edit(tx -> TableEdits.removeCounted(tx, KEY, COUNTER)));

    assertThat(state.rows("m|")).isEmpty();
  }

  @Example
  void removing_a_table_leaves_its_neighbors() {
    TestState state = new TestState();
    List.of("m", "m|a", "m|b", "m}").forEach(key -> state.putCounter(key, 1));

    state.execute(new Edit(tx -> TableEdits.removeCommitted(tx, Bytes.utf8("m|"))));

    assertThat(state.rows("m")).containsOnlyKeys(Bytes.utf8("m"), Bytes.utf8("m}"));
  }
}
