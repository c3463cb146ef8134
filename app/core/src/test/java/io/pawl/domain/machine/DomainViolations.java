// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.ports.log.Applier;

/// A part of the domain that knows a port.
interface DomainViolations {
  Applier port();
}
