// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.machine.State;

/** Lets a test consult a route table outside of the pipeline. */
public final class MountLookups {
  private MountLookups() {}

  public static MountLookup in(State state) {
    return new MountLookup(state);
  }
}
