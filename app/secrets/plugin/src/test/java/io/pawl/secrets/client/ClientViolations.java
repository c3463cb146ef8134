// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import io.pawl.ports.log.Applier;

/** Reaches the state machine, although only through a port. */
interface ClientViolations {
  Applier applier();
}
