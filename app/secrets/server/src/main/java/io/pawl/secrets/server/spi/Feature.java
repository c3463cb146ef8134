// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.spi;

import io.pawl.domain.machine.Slice;

/** A secrets engine, a login method, or another part of Pawl that the server can do without. */
public interface Feature {
  /** Its part of the state machine. */
  Slice slice();

  /** Adds its routes and background jobs to a member that is starting. */
  void install(Host host);
}
