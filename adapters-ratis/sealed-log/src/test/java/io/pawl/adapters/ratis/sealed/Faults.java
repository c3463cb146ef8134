// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

final class Faults {
  private Faults() {}

  /** Asserts that the code throws a fault with one of the sentinels. */
  static void assertFault(ThrowingCallable code, Sentinel... expected) {
    assertThatThrownBy(code)
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(expected).contains(fault.sentinel()));
  }
}
