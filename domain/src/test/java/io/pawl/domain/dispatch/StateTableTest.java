// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StateTableTest {
  @ParameterizedTest
  @EnumSource
  void no_other_table_has_a_row_of_this_one(StateTable table) {
    assertThat(StateTable.values())
        .filteredOn(other -> other.prefix().startsWith(table.prefix()))
        .containsExactly(table);
    assertThat(StateTable.of(table.prefix().concat(Bytes.utf8("key")))).isEqualTo(table);
  }

  @ParameterizedTest
  @EnumSource
  void no_table_sorts_before_the_applied_position(StateTable table) {
    assertThat(table.prefix()).isGreaterThanOrEqualTo(State.APPLIED);
  }

  @Test
  void a_row_of_no_table_is_refused_without_quoting_its_key() {
    assertThatThrownBy(() -> StateTable.of(Bytes.utf8("!value|password")))
        .hasMessageStartingWith("TABLE_UNKNOWN")
        .hasMessageNotContaining("password");
  }
}
