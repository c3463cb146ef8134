// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.writer;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.fault.Sentinel;

/** The registry's answer to a {@link Registration}. */
public sealed interface RegistrationOutcome {

  /**
   * The writer may use the epoch that it asked for.
   *
   * @param row what the registry holds from now on
   */
  record Accepted(WriterRow row) implements RegistrationOutcome {}

  /**
   * The writer may not use the epoch: this could repeat a nonce. The registry does not change.
   *
   * @param held the row that the registration conflicts with
   */
  record Refused(RefusalCode code, WriterRow held) implements RegistrationOutcome {
    public Sentinel sentinel() {
      return code.sentinel();
    }
  }
}
