// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import io.pawl.domain.machine.State;

/** A route that reads the state. */
public interface RouteViolations {
  State state();
}
