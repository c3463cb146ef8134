// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import org.junit.jupiter.api.Test;

class ResultTest {

  @Test
  void a_success_is_returned() {
    Result done = new Result.Done(3);

    assertThat(done.orThrow()).isSameAs(done);
  }

  @Test
  void a_refusal_is_thrown_with_its_sentinel_and_detail() {
    assertThatThrownBy(new Result.Refused(CoreError.KEY_RING_FULL, "The detail.")::orThrow)
        .isInstanceOf(Fault.class)
        .hasFieldOrPropertyWithValue("sentinel", CoreError.KEY_RING_FULL)
        .hasMessageContaining("The detail.");
  }

  @Test
  void an_unknown_outcome_is_thrown_as_such() {
    assertThatThrownBy(new Result.Unknown()::orThrow)
        .isInstanceOf(Fault.class)
        .hasFieldOrPropertyWithValue("sentinel", CoreError.OUTCOME_UNKNOWN);
  }
}
